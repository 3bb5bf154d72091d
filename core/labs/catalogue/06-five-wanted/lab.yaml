title: Five wanted, three there
about: Take pods away from a Deployment, stop the one who replaces them, and see what a control loop is.
minutes: 25
concepts: [desired state, control loop, level-triggered, ReplicaSet]
misconceptions:
  - belief: A controller acts on messages, and what it did not hear is lost.
    step: While nobody looks
  - belief: A deleted pod is started again.
    step: One is missing
  - belief: A controller has to remember what it did.
    step: Your own thermostat
sentences: [24, 25, 26, 27, 28, 35, 36, 37, 29, 39, 40, 41]
members: 3
workers: 3
profile: classroom
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.28", ports: [{containerPort: 80}]}]
