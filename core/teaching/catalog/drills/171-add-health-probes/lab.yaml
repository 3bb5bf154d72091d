title: Add health probes
release: 0.3.0
about: Give a slow-starting server a readiness probe and a liveness probe.
kind: task
domain: observability
difficulty: medium
minutes: 8
workers: 1
variants:
  ready: [ready, readyz, accepting]
  live: [healthz, livez, alive]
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
        - name: server
          image: busybox:1.36
          command: [sh, -c, "sleep 45; mkdir -p /www; echo ok | tee /www/{{ready}} /www/{{live}}; exec httpd -f -p {{port}} -h /www"]
