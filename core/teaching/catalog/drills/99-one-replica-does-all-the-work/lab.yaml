title: One replica does all the work
release: 0.3.0
about: A gRPC backend has three ready replicas, and two of them are idle.
domain: networking
difficulty: hard
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.quotes}
data:
  image.toml: |
    # This ConfigMap stands for the application's code. Do not change it.
    ports = [8080]
    env = { GRPC_CHANNELS = 1 }
    log = ["$time INFO quotes listens on port $port", "$time INFO dialing pricing:50051 with GRPC_CHANNELS=$GRPC_CHANNELS"]

    [[responses]]
    calls = [{ url = "grpc://pricing:50051/Pricing/Get", timeout = "800ms", connections = "$GRPC_CHANNELS" }]
    body = "quoted\n"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.pricing}
data:
  image.toml: |
    # This ConfigMap stands for the application's code. Do not change it.
    ports = [50051]
    env = { MAX_REQUESTS_PER_CONNECTION = 0 }
    log = ["$time INFO pricing serves gRPC on port $port with MAX_REQUESTS_PER_CONNECTION=$MAX_REQUESTS_PER_CONNECTION"]
    keepalive_requests = "$MAX_REQUESTS_PER_CONNECTION"
    queue = 64
    responses = [{ cpu = "5ms" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: quotes}
spec:
  replicas: 1
  selector: {matchLabels: {app: quotes}}
  template:
    metadata: {labels: {app: quotes}}
    spec:
      containers:
        - name: quotes
          image: registry.example.com/quotes:2.4
          resources: {requests: {cpu: 200m, memory: 64Mi}, limits: {memory: 128Mi}}
          readinessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pricing}
spec:
  replicas: 3
  selector: {matchLabels: {app: pricing}}
  template:
    metadata: {labels: {app: pricing}}
    spec:
      containers:
        - name: pricing
          image: registry.example.com/pricing:1.8
          resources: {requests: {cpu: 200m, memory: 64Mi}, limits: {cpu: 200m, memory: 128Mi}}
---
apiVersion: v1
kind: Service
metadata:
  name: quotes
  annotations: {cluster-viz.dev/users: "50 /quote"}
spec:
  selector: {app: quotes}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: pricing}
spec:
  selector: {app: pricing}
  ports: [{name: grpc, port: 50051}]
