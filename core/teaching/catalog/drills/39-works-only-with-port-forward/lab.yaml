title: It works only with port-forward
release: 0.3.0
about: The developer can reach an application, but no other Pod can.
domain: networking
difficulty: medium
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{app}}}
data: {HOST: 127.0.0.1, PORT: "{{port}}"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{app2}}}
data: {HOST: 0.0.0.0, PORT: "{{port}}"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{each}} is up > /www/index.html; exec httpd -f -p $HOST:$PORT -h /www"]
          envFrom: [{configMapRef: {name: {{each}}}}]
          readinessProbe: {exec: {command: [wget, -qO-, "http://127.0.0.1:{{port}}"]}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
