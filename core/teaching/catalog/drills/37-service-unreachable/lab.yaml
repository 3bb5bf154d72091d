title: A Service is unreachable
release: 0.3.0
about: All Pods are running, but the requests to one Service fail.
domain: networking
difficulty: easy
variants:
  tier, old_tier: [web, frontend, public, edge]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}, tier: {{tier}}}}
    spec:
      containers:
        - name: server
          image: nginx:1.27
          command: [sh, -c, "echo {{each}} is up > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]
          readinessProbe: {httpGet: {path: /, port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}, tier: {{tier}}}
  ports: [{port: {{port}}, targetPort: 80}]
