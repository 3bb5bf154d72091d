title: An image cannot be pulled
release: 0.3.0
about: One team can use the company's registry, and another cannot.
domain: configuration
difficulty: medium
variants:
  secret: [registry, registry-login, pull-key]
  token: [amber-fjord-41, cedar-comet-77, maple-orbit-19]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.{{app}}}
data:
  image.toml: |
    # This ConfigMap stands for the simulated registry. Do not change it.
    logins = ["ci:{{token}}"]
    ports = [{{port}}]
    responses = [{ body = "{{app}} is up" }]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.{{app2}}, namespace: {{namespace2}}}
data:
  image.toml: |
    # This ConfigMap stands for the simulated registry. Do not change it.
    logins = ["ci:{{token}}"]
    ports = [{{port}}]
    responses = [{ body = "{{app2}} is up" }]
---
apiVersion: v1
kind: Secret
metadata: {name: {{secret}}, namespace: {{namespace2}}}
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: '{"auths": {"registry.example.com": {"username": "ci", "password": "{{token}}"}}}'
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
      imagePullSecrets: [{name: {{secret}}}]
      containers:
        - name: server
          image: registry.example.com/apps/{{app}}:2.4
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      imagePullSecrets: [{name: {{secret}}}]
      containers:
        - name: server
          image: registry.example.com/apps/{{app2}}:2.4
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
