title: Slow answers on an idle node
release: 0.3.0
about: An application takes seconds to answer, although its node has little to do.
domain: troubleshooting
difficulty: medium
variants:
  limit: [15m, 20m, 25m]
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
          image: registry.k8s.io/hpa-example
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: {{limit}}, memory: 128Mi}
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
          image: registry.k8s.io/hpa-example
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: 250m, memory: 128Mi}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
