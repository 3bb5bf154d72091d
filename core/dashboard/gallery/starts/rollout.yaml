title: A rollout that gets stuck
about: A new version whose image has a typing error. What protects the users, and how to go back.
members: 3
workers: 3
profile: classroom
tries:
  - do: Roll out a version that does not exist.
    see: New pods cannot pull their image. One old pod goes at once, as maxUnavailable allows, and the other four keep serving.
    command: kubectl set image deployment/shop shop=nginx:1.288
  - do: Ask how the rollout goes.
    see: It waits. After ten minutes without progress it is called failed, and still nothing is taken away.
    command: kubectl rollout status deployment/shop --timeout=5s
  - do: Go back.
    see: The old ReplicaSet grows to its size again; the broken pods go.
    command: kubectl rollout undo deployment/shop
recording:
  seconds: 18
  every: 0.25
  pace: 2
  acts:
    - at: 6
      patch: deployments.apps
      name: shop
      with: {spec: {template: {spec: {containers: [{name: shop, image: "nginx:1.288", ports: [{containerPort: 80}]}]}}}}
    - at: 14
      patch: deployments.apps
      name: shop
      with: {spec: {template: {spec: {containers: [{name: shop, image: "nginx:1.27", ports: [{containerPort: 80}]}]}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, labels: {app: shop}}
spec:
  replicas: 5
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers: [{name: shop, image: "nginx:1.27", ports: [{containerPort: 80}]}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  ports: [{port: 80}]
  selector: {app: shop}
