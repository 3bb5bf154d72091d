its node's Lease: heartbeat
missing **heartbeat**: After 50 s without a heartbeat
only the other four: 4 of 6 ready
The errors stop: '! listens on port'
'**tolerates**': eviction in
resets this timer: NotReady in
