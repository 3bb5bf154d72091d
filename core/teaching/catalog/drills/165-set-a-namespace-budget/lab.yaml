title: Set a budget for a namespace
release: 0.3.0
about: Combine a ResourceQuota with default requests and limits.
kind: task
domain: configuration
difficulty: medium
minutes: 9
workers: 1
variants:
  cpu, total: [[50m, 400m], [100m, 600m], [150m, 900m]]
  memory: [96Mi, 128Mi, 160Mi]
  max, above: [[256Mi, 257Mi], [384Mi, 385Mi]]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{app}}}
  template:
    metadata:
      labels: {app: {{app}}}
    spec:
      containers:
        - name: server
          image: nginx:1.27
