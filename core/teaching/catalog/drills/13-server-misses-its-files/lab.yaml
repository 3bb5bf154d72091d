title: A server cannot find its own files
release: 0.3.0
about: nginx reports that a file of its image is missing.
domain: configuration
difficulty: medium
variants:
  file: [site.conf, server.conf, app.conf]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{each}}}
data:
  {{file}}: |
    server {
        listen {{port}};
        location / { return 200 "{{each}} is up\n"; }
    }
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
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: {{port}}}}
          volumeMounts: [{name: site, mountPath: /etc/nginx}]
      volumes: [{name: site, configMap: {name: {{app}}}}]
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
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: {{port}}}}
          volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: site, configMap: {name: {{app2}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
