title: Move a password to a Secret
release: 0.3.0
about: Take a password out of a Pod template, and provide it as a variable and a private file.
kind: task
domain: configuration
difficulty: medium
minutes: 7
workers: 1
variants:
  password: [sample$maple7, sample$cedar4, sample$birch9]
  directory: [/etc/database, /etc/credentials, /opt/login]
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: busybox:1.36
          command: [sleep, infinity]
          env: [{name: DB_PASSWORD, value: {{password}}}]
