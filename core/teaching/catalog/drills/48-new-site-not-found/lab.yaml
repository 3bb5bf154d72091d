title: A new site is not found
release: 0.3.0
about: One of two host names answers every request with 404.
domain: networking
difficulty: easy
variants:
  class: [traefik, haproxy, alb, contour]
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
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{app}}
spec:
  ingressClassName: {{class}}
  rules:
    - host: {{app}}.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{app}}, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{app2}}
spec:
  ingressClassName: simulated
  rules:
    - host: {{app2}}.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{app2}}, port: {number: 80}}}}
