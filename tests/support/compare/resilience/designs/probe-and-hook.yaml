# Three replicas with a readiness probe and a preStop hook.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: probe-and-hook
spec:
  replicas: 3
  selector:
    matchLabels: {app: probe-and-hook}
  template:
    metadata:
      labels: {app: probe-and-hook}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet: {path: /, port: 80}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              sleep: {seconds: 10}
---
apiVersion: v1
kind: Service
metadata:
  name: probe-and-hook
spec:
  type: NodePort
  selector: {app: probe-and-hook}
  ports:
    - port: 80
