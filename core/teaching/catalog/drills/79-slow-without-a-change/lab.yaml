title: Orders fail, and the team changed nothing
release: 0.3.0
about: A server stays far below its CPU limit, and still cannot keep up with its usual load.
domain: workloads
difficulty: medium
workers: 1
variants:
  batch: [transcoder, indexer, forecast]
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
          resources: {requests: {cpu: 400m, memory: 96Mi}, limits: {cpu: 1, memory: 192Mi}}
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
          resources: {requests: {cpu: 10m, memory: 96Mi}, limits: {cpu: 600m, memory: 192Mi}}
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
          resources: {requests: {cpu: 100m, memory: 96Mi}, limits: {cpu: 400m, memory: 192Mi}}
          readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 3}
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  annotations: {cluster-viz.dev/users: "30 /orders"}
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
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{batch}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{batch}}}}
  template:
    metadata: {labels: {app: {{batch}}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: worker
          image: polinux/stress
          command: [stress, --cpu, "4"]
          resources: {requests: {cpu: 500m, memory: 64Mi}}
