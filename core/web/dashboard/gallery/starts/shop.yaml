title: Overload a shop
about: Five services and Redis handle 200 requests a second. Lose a node, and the remaining Pods cannot keep up.
members: 3
workers: 3
profile: classroom
tries:
  - do: Wait for the users to arrive, then click worker-2 and kill it.
    see: Requests to its Pods time out. When the node is NotReady, two storefront Pods get all requests, slow down and fail their probes.
    command: python manage.py fault NAME kill node/worker-2
  - do: Scale the storefront to six replicas.
    see: The queues drain, and the requests succeed again.
    command: kubectl scale deployment storefront --replicas=6
  - do: Send a spike of requests.
    see: The Pods reach their CPU limits. Latency grows until the users give up after one second.
    command: python manage.py fault NAME load service/default/storefront 600/30s,0
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  annotations: {cluster-viz.dev/users: "180 /; 20 /checkout"}
spec:
  rules:
    - host: shop.example.com
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: storefront, port: {number: 80}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: storefront, labels: {app: storefront}}
spec:
  selector: {app: storefront}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront, labels: {app: storefront}}
spec:
  replicas: 3
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: storefront}}}
      containers:
        - name: storefront
          image: cluster-viz.dev/shop/storefront:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 400m, memory: 96Mi}, limits: {cpu: 500m, memory: 192Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: catalog, labels: {app: catalog}}
spec:
  selector: {app: catalog}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog, labels: {app: catalog}}
spec:
  replicas: 3
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: catalog}}}
      containers:
        - name: catalog
          image: cluster-viz.dev/shop/catalog:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 300m, memory: 96Mi}, limits: {cpu: 600m, memory: 192Mi}}
          # Without a readiness probe, an overloaded Pod keeps getting requests, so a retry storm can last.
          startupProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: cart, labels: {app: cart}}
spec:
  selector: {app: cart}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart, labels: {app: cart}}
spec:
  replicas: 2
  selector: {matchLabels: {app: cart}}
  template:
    metadata: {labels: {app: cart}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: cart}}}
      containers:
        - name: cart
          image: cluster-viz.dev/shop/cart:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 100m, memory: 96Mi}, limits: {cpu: 300m, memory: 192Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: orders, labels: {app: orders}}
spec:
  selector: {app: orders}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders, labels: {app: orders}}
spec:
  replicas: 2
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: orders}}}
      containers:
        - name: orders
          image: cluster-viz.dev/shop/orders:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 100m, memory: 96Mi}, limits: {cpu: 300m, memory: 192Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: payments, labels: {app: payments}}
spec:
  selector: {app: payments}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: payments, labels: {app: payments}}
spec:
  replicas: 2
  selector: {matchLabels: {app: payments}}
  template:
    metadata: {labels: {app: payments}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: payments}}}
      containers:
        - name: payments
          image: cluster-viz.dev/shop/payments:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 50m, memory: 96Mi}, limits: {cpu: 200m, memory: 192Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: redis, labels: {app: redis}}
spec:
  selector: {app: redis}
  ports: [{port: 6379, targetPort: 6379}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis, labels: {app: redis}}
spec:
  replicas: 1
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
        - name: redis
          image: redis:7.4-alpine
          ports: [{containerPort: 6379}]
          resources: {requests: {cpu: 50m, memory: 96Mi}, limits: {cpu: 200m, memory: 192Mi}}
          readinessProbe: {tcpSocket: {port: 6379}, initialDelaySeconds: 3, periodSeconds: 5}
