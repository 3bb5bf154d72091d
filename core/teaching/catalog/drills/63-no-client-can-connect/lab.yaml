title: No client can connect
release: 0.3.0
about: kubectl and the deployment pipeline fail, although nobody changed anything.
domain: architecture
difficulty: medium
cluster_layout: kubeadm
workers: 1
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
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  type: NodePort
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}, nodePort: 30080}]
