title: When a node dies
about: Pull the plug of a worker, and take the time until anybody notices, and until its pods are somewhere else.
minutes: 20
concepts: [node lease, NotReady, taint, toleration, eviction]
misconceptions:
  - belief: When a node dies, its pods move to another one at once.
    step: How long until they go?
  - belief: The control plane notices at once when a machine dies.
    step: How long until somebody notices?
sentences: [30, 42, 55, 58]
members: 3
workers: 3
profile: classroom
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 6
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{containerPort: 80}]
          readinessProbe: {httpGet: {path: /, port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
