"its node's Lease": "heartbeat"
"**tolerates**": "toleration ends in"
