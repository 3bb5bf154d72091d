title: Exit code 137
release: 0.3.0
about: A container is killed shortly after every start.
domain: troubleshooting
difficulty: easy
variants:
  size: [160M, 200M, 240M]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{each}}}
data:
  CACHE_SIZE: 64M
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
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: 80}}
          resources: {limits: {memory: 64Mi}}
        - name: cache
          image: polinux/stress:1.0.4
          command: [stress, --vm, "1", --vm-bytes, $(CACHE_SIZE), --vm-hang, "0"]
          envFrom: [{configMapRef: {name: {{each}}}}]
          resources: {requests: {memory: 96Mi}, limits: {memory: 128Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
