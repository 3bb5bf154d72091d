title: A replacement Pod does not start
release: 0.3.0
about: An application ran for weeks, but its new Pod does not start.
domain: configuration
difficulty: easy
variants:
  key, new_key: [greeting, banner, headline, message]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{each}}}
data:
  {{key}}: Welcome to {{each}}
  locale: en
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
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text=$(TEXT)"]
          env:
            - name: TEXT
              valueFrom: {configMapKeyRef: {name: {{each}}, key: {{key}}}}
          readinessProbe: {httpGet: {path: /, port: {{port}}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
