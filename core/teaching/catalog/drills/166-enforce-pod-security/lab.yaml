title: Enforce a Pod Security Standard
release: 0.3.0
about: Turn on the restricted level in a namespace, and make its workload comply.
kind: task
domain: configuration
difficulty: hard
minutes: 10
workers: 1
variants:
  version: [v1.30, v1.31, v1.32]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{app}}}
  template:
    metadata:
      labels: {app: {{app}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox:1.36
          command: [httpd, -f, -p, "{{port}}", -h, /www]
          securityContext: {capabilities: {add: [NET_ADMIN]}}
          volumeMounts: [{name: www, mountPath: /www}]
      initContainers:
        - name: render
          image: busybox:1.36
          command: [sh, -c, echo {{app}} is up > /www/index.html]
          volumeMounts: [{name: www, mountPath: /www}]
      volumes: [{name: www, hostPath: {path: /var/lib/{{app}}, type: DirectoryOrCreate}}]
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
