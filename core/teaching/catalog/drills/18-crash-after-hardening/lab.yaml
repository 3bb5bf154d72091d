title: A crash after a security review
release: 0.3.0
about: A server has been crashing since its manifest was hardened.
domain: configuration
difficulty: medium
variants:
  directory: [/var/cache/nginx, /var/tmp, /scratch]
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
          image: nginxinc/nginx-unprivileged:1.27
          readinessProbe: {tcpSocket: {port: 8080}}
          securityContext:
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: scratch, mountPath: {{directory}}}]
      volumes: [{name: scratch, emptyDir: {}}]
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
          image: nginxinc/nginx-unprivileged:1.27
          readinessProbe: {tcpSocket: {port: 8080}}
          securityContext:
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: scratch, mountPath: /tmp}]
      volumes: [{name: scratch, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: 8080}]
