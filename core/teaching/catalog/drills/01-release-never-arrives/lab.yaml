title: A release never arrives
release: 0.3.0
about: A new version was deployed, but its rollout does not finish.
domain: troubleshooting
difficulty: easy
variants:
  typo: ["1.72", "1.277", "11.27"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      containers:
        - name: server
          image: nginx:1.26
          readinessProbe: {httpGet: {path: /, port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
