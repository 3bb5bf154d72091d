title: Roll back and tune a rollout
release: 0.3.0
about: Return to an approved revision, and make later updates keep the full capacity.
kind: task
domain: deployment
difficulty: medium
minutes: 7
workers: 1
variants:
  good, bad: [compact, classic, modern, wide]
  seconds: [3, 5, 7]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app}}
spec:
  replicas: 2
  selector:
    matchLabels: {app: {{app}}}
  template:
    metadata:
      labels: {app: {{app}}}
    spec:
      containers:
        - name: server
          image: nginx:1.26
          env: [{name: LAYOUT, value: {{good}}}]
  strategy: {type: Recreate}
