title: Requests, limits and autoscaling
release: 0.5.0
about: Overload a server, protect it from a noisy neighbor, and let an autoscaler add replicas.
minutes: 30
prepare: true
editor: nano
concepts: [resource request, resource limit, CPU throttling, noisy neighbor, HorizontalPodAutoscaler]
outcomes:
  - Recognize CPU throttling, and choose a limit
  - Protect a server from a noisy neighbor with a request
  - Create an autoscaler, and calculate its replicas
  - Control how soon an autoscaler scales down
misconceptions:
  - belief: A container that reaches its CPU limit is killed.
    step: predict-limit
  - belief: A container can always get as much CPU as its limit.
    step: predict-neighbor
  - belief: An autoscaler's target is a percentage of the limit.
    step: predict-replicas
members: 1
workers: 1
profile: classroom
layout: terminal
level: application
focus: [service/default/catalog#, pod/default/catalog-*#cpu]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  replicas: 1
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      containers:
        - name: catalog
          image: cluster-viz.dev/shop/catalog:1.0
          resources: {requests: {cpu: 100m, memory: 96Mi}, limits: {cpu: 200m, memory: 192Mi}}
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, failureThreshold: 10}
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
  annotations: {cluster-viz.dev/users: "20"}
spec:
  selector: {app: catalog}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: batch}
spec:
  replicas: 0
  selector: {matchLabels: {app: batch}}
  template:
    metadata: {labels: {app: batch}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: batch
          image: polinux/stress
          command: [stress, --cpu, "4"]
          resources: {requests: {cpu: 1900m}}
