title: A bad rollout during an etcd outage
release: 0.3.0
about: A broken release ships, and then etcd loses its quorum, so that nobody can roll it back.
minutes: 30
concepts: [error budget, readiness probe]
members: 3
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
    responses = [
      { path = "/healthz", body = "ok\n" },
      { path = "/*", tag = "2.0", status = 500, body = "cannot read the orders table\n" },
      { path = "/*", body = "api $tag on $hostname\n" },
    ]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 2
  strategy: {type: Recreate}
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
        - name: api
          image: example.com/api:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 100m}}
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
          resources: {requests: {cpu: 100m}}
          volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: config, configMap: {name: web}}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: pods}
spec:
  hard: {pods: "12"}
