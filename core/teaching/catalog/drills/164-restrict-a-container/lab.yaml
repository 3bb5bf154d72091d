title: Restrict a container's privileges
release: 0.3.0
about: Run a server without root, capabilities or a writable root file system.
kind: task
domain: configuration
difficulty: medium
minutes: 7
workers: 1
variants:
  uid, gid: [10001, 12000, 20500, 30000]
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
          command: [sh, -c, "mkdir -p /srv/www && echo {{app}} is up > /srv/www/index.html && exec httpd -f -p {{port}} -h /srv/www"]
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
