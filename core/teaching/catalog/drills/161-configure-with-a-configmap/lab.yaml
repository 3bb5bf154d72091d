title: Configure an application with a ConfigMap
release: 0.3.0
about: Pass one setting as a variable and another as a file.
kind: task
domain: configuration
difficulty: easy
minutes: 6
workers: 1
variants:
  level: [debug, warning, error]
  day: [Monday, Thursday, Saturday]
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
