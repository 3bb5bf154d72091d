its node's Lease: heartbeat
missing **heartbeat**: After 50 s without one
'**tolerates**': toleration ends in
