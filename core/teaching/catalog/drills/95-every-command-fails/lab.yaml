title: Every kubectl command fails
release: 0.3.0
about: The applications still serve, but the API is unavailable.
domain: troubleshooting
difficulty: hard
cluster_layout: kubeadm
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
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p {{port}} -h /www"]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
