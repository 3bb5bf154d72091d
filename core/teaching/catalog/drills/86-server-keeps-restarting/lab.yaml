title: A server keeps restarting
release: 0.3.0
about: The restart count of a web server keeps growing.
domain: observability
difficulty: medium
workers: 1
single_repair: true
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{app}}}
data:
  default.conf: |
    server { listen {{port}}; location / { return 200 "{{app}} is up"; } }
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
      volumes: [{name: config, configMap: {name: {{app}}}}]
      containers:
        - name: server
          image: nginx:1.27
          livenessProbe: {httpGet: {path: /, port: {{port}}}, periodSeconds: 5}
          volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
