its node's Lease: heartbeat
missing **heartbeat**: After 50 s without one
only the other four: 4 of 6 ready
The errors stop: '! listens on port'
'**tolerates**': toleration ends in
