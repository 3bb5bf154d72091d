title: Lookups fail in every namespace
release: 0.3.0
about: Since a busy application went live, Pods can rarely resolve a name.
domain: networking
difficulty: hard
cluster_layout: kubeadm
workers: 1
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.event-gateway}
data:
  image.toml: |
    ports = [8080]
    env = { STORE = "localhost" }
    [[responses]]
    cpu = "0.1ms"
    calls = [{ url = "http://$STORE/events", timeout = 1 }]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.event-store}
data:
  image.toml: |
    ports = [8080]
    [[responses]]
    cpu = "0.1ms"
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
          image: registry.example/event-gateway:1.0
          env: [{name: STORE, value: "{{app2}}.{{namespace}}.svc.cluster.local"}]
          readinessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
  annotations: {cluster-viz.dev/users: "3000 /"}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: 8080}]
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
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: registry.example/event-store:1.0
          readinessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: v1
kind: Service
metadata:
  name: {{app2}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: 8080}]
