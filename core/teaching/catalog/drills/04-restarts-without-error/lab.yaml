title: Restarts without an error
release: 0.3.0
about: A Pod is in CrashLoopBackOff, but its logs show only success.
domain: design
difficulty: easy
variants:
  edition: [12, 27, 31, 48]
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
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: 80}}
          volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]
        - name: render
          image: busybox:1.36
          command: [sh, -c, "echo '{{app}}, edition {{edition}}' > /site/index.html && echo 'Rendered 1 page'"]
          volumeMounts: [{name: site, mountPath: /site}]
      volumes: [{name: site, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {httpGet: {path: /, port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
