title: Dedicate a node
release: 0.3.0
about: Reserve a node for one application, and keep that application on it.
kind: task
domain: workloads
difficulty: hard
minutes: 9
workers: 2
variants:
  team: [payments, analytics, research, security]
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app2}} is up"]
