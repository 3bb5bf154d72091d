title: A container never starts
release: 0.3.0
about: A Pod has a node, but its container keeps waiting.
domain: configuration
difficulty: easy
workers: 1
single_repair: true
---
apiVersion: v1
kind: Secret
metadata: {name: {{app}}}
stringData: {token: example-{{port2}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{app}}-pages}
data: {index.html: {{app}} is up}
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
      volumes: [{name: pages, configMap: {name: {{app}}-pages}}]
      containers:
        - name: server
          image: busybox:1.36
          command: [httpd, -f, -p, "{{port}}", -h, /www]
          env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: {{app}}, key: token}}}]
          volumeMounts: [{name: pages, mountPath: /www}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
