title: Switch from blue to green
release: 0.3.0
about: Start a new version beside the old one, and move a Service to it.
kind: task
domain: deployment
difficulty: easy
minutes: 6
workers: 1
variants:
  tag: ["1.27", "1.28"]
  fallback: [previous, fallback, standby]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app}}-blue
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{app}}-blue}
  template:
    metadata:
      labels: {app: {{app}}-blue}
    spec:
      containers:
        - name: server
          image: nginx:1.26
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}-blue}
  ports: [{port: 80}]
