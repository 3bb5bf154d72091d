title: A traffic spike
release: 0.3.0
about: A sale brings more than seven times the usual traffic, and you cannot pay for that capacity all day.
minutes: 25
concepts: [error budget, readiness probe]
members: 1
workers: 3
layout: terminal
level: overview
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 80}]
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec:
  selector: {app: api}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.api}
data:
  image.toml: |
    ports = [8080]
    start_seconds = 10
    on_sigterm = "drain"
    responses = [{ path = "/*", cpu = "10ms", body = "api $tag on $hostname\n" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 2
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
        - name: api
          image: example.com/api:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 500m}, limits: {cpu: 500m}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  default.conf: |
    server {
      listen 80;
      access_log off;
      location = /healthz { return 200 "ok\n"; }
      location / { proxy_pass http://api; }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports: [{containerPort: 80}]
          resources: {requests: {cpu: 500m}}
          volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: config, configMap: {name: web}}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: pods}
spec:
  hard: {pods: "12"}
