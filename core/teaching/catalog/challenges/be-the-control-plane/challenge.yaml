service: default/web
seconds: 180
workers: 3
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.web}
data:
  # With its CPU limit, a Pod serves 20 requests a second. The short queue makes it reject the rest at once.
  image.toml: |
    ports = [8080]
    start_seconds = 6
    queue = 10
    responses = [{ path = "/*", cpu = "50ms", body = "web on $hostname\n" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      # With the default of 300 seconds, no Pod would be evicted before the challenge ends.
      tolerations:
        - {key: node.kubernetes.io/unreachable, effect: NoExecute, operator: Exists, tolerationSeconds: 15}
      containers:
        - name: web
          image: example.com/web:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: "1"}, limits: {cpu: "1"}}
          # A readiness probe would wait in the queue of an overloaded Pod, and add a decision with each failure.
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 30}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
