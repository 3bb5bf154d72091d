title: Running, but never ready
release: 0.3.0
about: A Pod runs without restarts, but it gets no traffic.
domain: observability
difficulty: easy
variants:
  path, wrong_path: [healthz, ready, status, ping]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{each}}}
data:
  default.conf: |
    server {
        listen 80;
        location = / { return 200 "{{each}} is up\n"; }
        location = /{{path}} { return 200 "ok\n"; }
        location / { return 404; }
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
          readinessProbe: {httpGet: {path: /{{wrong_path}}, port: 80}}
          volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]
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
          readinessProbe: {httpGet: {path: /{{path}}, port: 80}}
          volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: site, configMap: {name: {{app2}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
