title: Cascading failures
release: 0.5.0
about: See how one slow Service takes down a whole shop, and contain the failure with timeouts, fewer retries and a short queue.
minutes: 30
prepare: true
editor: nano
concepts: [cascading failure, retry storm, load shedding]
outcomes:
  - Trace a failure from a slow Service to its callers
  - Choose a timeout that contains the failure
  - Recognize a retry storm, and end it
  - Keep an overloaded server useful with a short queue
misconceptions:
  - belief: A slow dependency does less harm than one that is down.
    step: predict-slow
  - belief: An overload ends when its cause ends.
    step: predict-storm
members: 1
workers: 1
profile: classroom
layout: terminal
level: traffic
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront}
spec:
  replicas: 1
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec:
      containers:
        - name: storefront
          image: cluster-viz.dev/shop/storefront:1.0
          env: [{name: WORKERS, value: "16"}]
          resources: {requests: {cpu: 300m, memory: 96Mi}, limits: {cpu: 600m, memory: 192Mi}}
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, failureThreshold: 10}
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
          resources: {requests: {cpu: 200m, memory: 96Mi}, limits: {cpu: 400m, memory: 192Mi}}
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, failureThreshold: 10}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart}
spec:
  replicas: 1
  selector: {matchLabels: {app: cart}}
  template:
    metadata: {labels: {app: cart}}
    spec:
      containers:
        - name: cart
          image: cluster-viz.dev/shop/cart:1.0
          resources: {requests: {cpu: 200m, memory: 96Mi}, limits: {cpu: 400m, memory: 192Mi}}
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, failureThreshold: 10}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis}
spec:
  replicas: 1
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
        - name: redis
          image: redis:7.4-alpine
          resources: {requests: {cpu: 200m, memory: 96Mi}, limits: {cpu: 400m, memory: 192Mi}}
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
          resources: {requests: {cpu: 200m, memory: 96Mi}, limits: {cpu: 400m, memory: 192Mi}}
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, failureThreshold: 10}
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
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, failureThreshold: 10}
---
apiVersion: v1
kind: Service
metadata:
  name: storefront
  annotations: {cluster-viz.dev/users: "30 /; 10 /checkout"}
spec:
  selector: {app: storefront}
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
metadata: {name: cart}
spec:
  selector: {app: cart}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec:
  selector: {app: redis}
  ports: [{port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: orders}
spec:
  selector: {app: orders}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: payments}
spec:
  selector: {app: payments}
  ports: [{port: 80, targetPort: 8080}]
