title: A stalled rollout
about: Deploy a mistyped image tag. See why the application stays up, and roll back.
members: 3
workers: 3
profile: classroom
tries:
  - do: Roll out a version that does not exist.
    see: The new Pods cannot pull their image. One old Pod is deleted, as maxUnavailable allows, and the other four keep serving.
    command: kubectl set image deployment/shop shop=nginx:1.288
  - do: Check the status of the rollout.
    see: The rollout has stalled. After ten minutes without progress it is marked as failed, but the old Pods keep running.
    command: kubectl rollout status deployment/shop --timeout=5s
  - do: Roll back.
    see: The old ReplicaSet is scaled up again, and the broken Pods are deleted.
    command: kubectl rollout undo deployment/shop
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
