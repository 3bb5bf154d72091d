title: An autoscaler shows unknown
release: 0.3.0
about: An application did not scale when its load rose.
domain: workloads
difficulty: medium
variants:
  sidecar: [exporter, agent, status]
  target: [60, 70, 80]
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
          resources: {requests: {cpu: 100m, memory: 32Mi}}
        - name: {{sidecar}}
          image: hashicorp/http-echo:1.0
          resources: {requests: {memory: 16Mi}}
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
          resources: {requests: {cpu: 100m, memory: 32Mi}}
        - name: {{sidecar}}
          image: hashicorp/http-echo:1.0
          resources: {requests: {cpu: 20m, memory: 16Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: {{each}}}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{each}}}
  minReplicas: 1
  maxReplicas: 3
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: {{target}}}}
