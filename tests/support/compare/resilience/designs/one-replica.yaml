# One replica with the defaults.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: one-replica
spec:
  replicas: 1
  selector:
    matchLabels: {app: one-replica}
  template:
    metadata:
      labels: {app: one-replica}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: one-replica
spec:
  type: NodePort
  selector: {app: one-replica}
  ports:
    - port: 80
