enforces the: "servers: type=integer"
stores the Cache: ["servers: 2", Deployment carts not found]
Now the operator is down: Deployment operator scaled to 0
still says: ["Cache carts Synced servers: 4", "replicas: 2"]
The operator is back: Deployment carts 4 of 4 ready
is still down: Deployment operator scaled to 0
