title: Some answers are wrong
release: 0.3.0
about: About one request in three returns the wrong page.
domain: networking
difficulty: medium
variants:
  key, value: [[tier, web], [team, storefront], [component, server]]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}, {{key}}: {{value}}}}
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
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}, {{key}}: {{value}}}}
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
metadata: {name: {{app}}}
spec:
  selector: {{{key}}: {{value}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: {{port}}}]
