# The image was built on a laptop, and is in no registry.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 2
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      containers:
        - name: api
          image: quiz-api:dev
          imagePullPolicy: Never
          ports: [{containerPort: 8080}]
          env:
            - {name: DB_HOST, value: db}
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: db-login, key: password}
          readinessProbe:
            httpGet: {path: /healthz, port: 8080}
---
apiVersion: v1
kind: Service
metadata:
  name: api
spec:
  selector: {app: api}
  ports: [{port: 8080, targetPort: 8080}]
