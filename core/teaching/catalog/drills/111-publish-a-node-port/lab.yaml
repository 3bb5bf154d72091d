title: Publish a node port
release: 0.3.0
about: Make an application reachable from inside and outside the cluster.
kind: task
domain: networking
difficulty: easy
minutes: 5
workers: 1
variants:
  node_port: [30080, 30443, 31200, 31800, 32100]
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
