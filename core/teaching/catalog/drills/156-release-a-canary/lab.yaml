title: Release a canary
release: 0.3.0
about: Send a quarter of a Service's connections to a new version.
kind: task
domain: deployment
difficulty: medium
minutes: 8
workers: 1
variants:
  tag: ["1.27", "1.28"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}-stable}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{app}}, track: stable}}
  template:
    metadata: {labels: {app: {{app}}, track: stable}}
    spec:
      containers: [{name: server, image: "nginx:1.26", ports: [{name: http, containerPort: 80}]}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}, track: stable}
  ports: [{port: 80, targetPort: http}]
