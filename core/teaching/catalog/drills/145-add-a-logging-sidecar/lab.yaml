title: Add a logging sidecar
release: 0.3.0
about: Make an application's log file available to kubectl logs.
kind: task
domain: design
difficulty: medium
minutes: 8
workers: 1
variants:
  sidecar: [log-reader, log-shipper, log-agent]
  file: [audit.log, events.log, activity.log]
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
          command: [sh, -c, "mkdir -p /var/log/app; while true; do date >> /var/log/app/{{file}}; sleep 30; done"]
