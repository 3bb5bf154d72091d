title: A site fails after a move
release: 0.3.0
about: A Gateway answers 500 for an application whose Pods are ready.
domain: networking
difficulty: medium
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}, namespace: {{namespace}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}, namespace: {{namespace}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app2}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: {{port}}}]
