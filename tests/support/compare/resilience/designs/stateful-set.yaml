# A StatefulSet of one replica that takes 30 seconds to become ready.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: stateful-set
spec:
  replicas: 1
  serviceName: stateful-set
  selector:
    matchLabels: {app: stateful-set}
  template:
    metadata:
      labels: {app: stateful-set}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 30
            periodSeconds: 5
            timeoutSeconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: stateful-set
spec:
  type: NodePort
  selector: {app: stateful-set}
  ports:
    - port: 80
