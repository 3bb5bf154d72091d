title: Timeouts after a routine restart
release: 0.3.0
about: The image, the manifest and the load are the same as before, but the new Pod cannot keep up.
domain: configuration
difficulty: medium
variants:
  limit: [100m, 120m, 140m]
---
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits: [{type: Container, default: {memory: 256Mi}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  replicas: 1
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      containers:
        - name: orders
          image: cluster-viz.dev/shop/orders:1.0
          resources: {requests: {cpu: 500m, memory: 96Mi}, limits: {cpu: 1, memory: 192Mi}}
          readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3}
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
          env: [{name: QUEUE, value: "128"}]
          resources: {requests: {cpu: 100m, memory: 96Mi}, limits: {memory: 192Mi}}
          readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: payments}
spec:
  replicas: 1
  selector: {matchLabels: {app: payments}}
  template:
    metadata: {labels: {app: payments}}
    spec:
      containers:
        - name: payments
          image: cluster-viz.dev/shop/payments:1.0
          resources: {requests: {cpu: 200m, memory: 96Mi}, limits: {cpu: 400m, memory: 192Mi}}
          readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3}
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  annotations: {cluster-viz.dev/users: "50 /orders"}
spec:
  selector: {app: orders}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: catalog}
spec:
  selector: {app: catalog}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: payments}
spec:
  selector: {app: payments}
  ports: [{port: 80, targetPort: 8080}]
