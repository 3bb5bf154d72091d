title: Take an inventory
release: 0.3.0
about: Filter and sort objects by their fields, and save the results.
kind: task
domain: troubleshooting
difficulty: medium
minutes: 8
workers: 1
variants:
  tag, tag2: ["1.25", "1.26", "1.27"]
  small, medium, large: [archive, backups, exports, photos, reports, uploads]
  node_port, node_port2: [30080, 30443, 31200, 31800, 32100]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}, namespace: {{namespace}}}
spec:
  replicas: 0
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      containers: [{name: server, image: "nginx:{{tag}}"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}, namespace: {{namespace}}}
spec:
  replicas: 0
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      containers: [{name: server, image: "nginx:{{tag}}-alpine"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}, namespace: {{namespace2}}}
spec:
  replicas: 0
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      containers: [{name: server, image: "nginx:{{tag2}}"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app3}}, namespace: {{namespace2}}}
spec:
  replicas: 0
  selector: {matchLabels: {app: {{app3}}}}
  template:
    metadata: {labels: {app: {{app3}}}}
    spec:
      containers: [{name: cache, image: "redis:7.4"}, {name: proxy, image: "nginx:{{tag}}"}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: {{small}}}
spec:
  capacity: {storage: 800Mi}
  accessModes: [ReadWriteMany]
  nfs: {server: files.example.com, path: /exports/{{small}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: {{medium}}}
spec:
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteMany]
  nfs: {server: files.example.com, path: /exports/{{medium}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: {{large}}}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteMany]
  nfs: {server: files.example.com, path: /exports/{{large}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}, namespace: {{namespace}}}
spec:
  type: NodePort
  selector: {app: {{app2}}}
  ports: [{port: 80, nodePort: {{node_port2}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}, namespace: {{namespace2}}}
spec:
  type: NodePort
  selector: {app: {{app}}}
  ports: [{port: 80, nodePort: {{node_port}}}]
