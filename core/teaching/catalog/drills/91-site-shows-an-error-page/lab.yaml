title: A site shows an error page
release: 0.3.0
about: The Pod is ready, but visitors get an error from the proxy.
domain: networking
difficulty: medium
workers: 1
single_repair: true
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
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
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p {{port}} -h /www"]
          ports: [{containerPort: {{port}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: {{app}}}
spec:
  ingressClassName: simulated
  rules:
    - host: {{app}}.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{app}}, port: {number: 80}}}}
