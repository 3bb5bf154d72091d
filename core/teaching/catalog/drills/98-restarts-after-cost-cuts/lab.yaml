title: Restarts after a cost review
release: 0.3.0
about: An application that used almost no resources has not come back since its manifest was trimmed.
domain: observability
difficulty: medium
variants:
  limit: [80m, 100m, 120m]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.java-server}
data:
  image.toml: |
    # This ConfigMap stands for the simulated image. Do not change it.
    ports = [8080]
    memory = "140Mi"
    start_cpu = 6
    script = "echo 'Loading classes'; exec server"
    log = ["Listening on port $port"]

    [[responses]]
    body = "Ready for orders\n"
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      containers:
        - name: server
          image: registry.example.com/java-server:2.4
          resources: {requests: {cpu: 50m, memory: 192Mi}, limits: {cpu: 1, memory: 512Mi}}
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /, port: 8080}, initialDelaySeconds: 10}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: 8080}]
