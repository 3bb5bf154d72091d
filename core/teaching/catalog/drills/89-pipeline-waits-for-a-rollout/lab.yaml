title: A pipeline waits for a rollout
release: 0.3.0
about: The old release still serves, and the rollout does not finish.
domain: deployment
difficulty: medium
workers: 1
single_repair: true
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo release $RELEASE > /www/index.html; exec httpd -f -p {{port}} -h /www"]
          env: [{name: RELEASE, value: "1"}]
          readinessProbe: {httpGet: {path: /, port: {{port}}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
