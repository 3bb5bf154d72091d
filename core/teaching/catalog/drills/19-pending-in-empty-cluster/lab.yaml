title: Pending in an almost empty cluster
release: 0.3.0
about: A small application finds no node, although the nodes have little to do.
domain: workloads
difficulty: easy
variants:
  cpu: [100, 150, 200, 250]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
          resources: {requests: {cpu: {{cpu}}, memory: 32Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app2}} is up"]
          resources: {requests: {cpu: {{cpu}}m, memory: 32Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
