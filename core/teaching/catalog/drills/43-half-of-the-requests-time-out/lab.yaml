title: Half of the requests time out
release: 0.3.0
about: An application answers outside clients through one node, but not through the other.
domain: networking
difficulty: medium
variants:
  outer, outer2: [30080, 30443, 31000, 31380, 32080]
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
          command: [sh, -c, "mkdir -p /www; echo {{each}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  type: NodePort
  externalTrafficPolicy: Local
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}, nodePort: {{outer}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}}
spec:
  type: NodePort
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: {{port}}, nodePort: {{outer2}}}]
