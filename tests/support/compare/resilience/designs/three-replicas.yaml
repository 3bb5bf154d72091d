# Three replicas with the defaults.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: three-replicas
spec:
  replicas: 3
  selector:
    matchLabels: {app: three-replicas}
  template:
    metadata:
      labels: {app: three-replicas}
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
  name: three-replicas
spec:
  type: NodePort
  selector: {app: three-replicas}
  ports:
    - port: 80
