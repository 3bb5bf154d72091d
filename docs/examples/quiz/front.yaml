# nginx passes every request to the API.
apiVersion: v1
kind: ConfigMap
metadata:
  name: front
data:
  default.conf: |
    server {
      listen 80;
      location = /healthz { return 200; }
      location / { proxy_pass http://api:8080; }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: front
spec:
  replicas: 2
  selector:
    matchLabels: {app: front}
  template:
    metadata:
      labels: {app: front}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{containerPort: 80}]
          readinessProbe:
            httpGet: {path: /healthz, port: 80}
          volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes:
        - name: config
          configMap: {name: front}
---
apiVersion: v1
kind: Service
metadata:
  name: front
spec:
  selector: {app: front}
  ports: [{port: 80, targetPort: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: quiz
spec:
  rules:
    - host: quiz.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: front, port: {number: 80}}
