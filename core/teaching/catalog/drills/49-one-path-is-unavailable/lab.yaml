title: One path is unavailable
release: 0.3.0
about: A part of a site answers with 503, although all Pods are ready.
domain: networking
difficulty: medium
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
  ports: [{name: http, port: 80, targetPort: {{port}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: site
  annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}
spec:
  ingressClassName: simulated
  rules:
    - host: {{namespace}}.example.com
      http:
        paths:
          - {path: /{{app2}}, pathType: Prefix, backend: {service: {name: {{app2}}, port: {number: 80}}}}
          - {path: /{{app}}, pathType: Prefix, backend: {service: {name: {{app}}, port: {number: {{port2}}}}}}
