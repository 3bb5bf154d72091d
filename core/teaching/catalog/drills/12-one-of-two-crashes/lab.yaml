title: One of two containers crashes
release: 0.3.0
about: Each container works alone, but they fail in one Pod.
domain: design
difficulty: medium
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  PORT: "{{port}}"
  LOG_LEVEL: info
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
          image: hashicorp/http-echo:1.0
          args: ["-listen=:$(PORT)", "-text={{app}} is up"]
          envFrom: [{configMapRef: {name: settings}}]
          ports: [{name: http, containerPort: {{port}}}]
        - name: metrics
          image: hashicorp/http-echo:1.0
          args: ["-listen=:$(PORT)", "-text=up 1"]
          envFrom: [{configMapRef: {name: settings}}]
          ports: [{name: metrics, containerPort: {{port2}}}]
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
          image: hashicorp/http-echo:1.0
          args: ["-listen=:$(PORT)", "-text={{app2}} is up"]
          envFrom: [{configMapRef: {name: settings}}]
          ports: [{name: http, containerPort: {{port}}}]
        - name: metrics
          image: hashicorp/http-echo:1.0
          args: ["-listen=:$(PORT)", "-text=up 1"]
          envFrom: [{configMapRef: {name: settings}}]
          env: [{name: PORT, value: "{{port2}}"}]
          ports: [{name: metrics, containerPort: {{port2}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{name: http, port: 80, targetPort: http}, {name: metrics, port: 9100, targetPort: metrics}]
