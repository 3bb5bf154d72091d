title: Prepare content in an init container
release: 0.3.0
about: Download a page before the web server starts, and wait if its source is down.
kind: task
domain: design
difficulty: medium
minutes: 8
workers: 1
variants:
  init: [fetch, download, prepare]
  season: [spring, summer, autumn]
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
      containers:
        - name: server
          image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app2}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{app2}}}
  template:
    metadata:
      labels: {app: {{app2}}}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: [-text=offers for {{season}}]
---
apiVersion: v1
kind: Service
metadata:
  name: {{app2}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: 5678}]
