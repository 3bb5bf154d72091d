title: A client reports a bad address
release: 0.3.0
about: A Service exists, but a client cannot resolve its name.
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
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: client
          image: busybox:1.36
          command: [sleep, infinity]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
