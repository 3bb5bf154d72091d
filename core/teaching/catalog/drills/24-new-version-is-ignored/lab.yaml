title: A new version is ignored
release: 0.3.0
about: A Deployment has a new image, but nothing happens.
domain: deployment
difficulty: easy
variants:
  version: ["1.27", "1.28"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      containers:
        - name: server
          image: nginx:1.26
          readinessProbe: {tcpSocket: {port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
