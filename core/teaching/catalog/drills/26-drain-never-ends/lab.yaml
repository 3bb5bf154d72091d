title: A drain never ends
release: 0.3.0
about: A node cannot be emptied for its maintenance.
domain: architecture
difficulty: medium
variants:
  rule: ["minAvailable: 2", "maxUnavailable: 0", "minAvailable: 100%", "minAvailable: 75%"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{each}} is up"]
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: {{each}}}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{app}}}
spec:
  {{rule}}
  selector: {matchLabels: {app: {{app}}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{app2}}}
spec:
  minAvailable: 1
  selector: {matchLabels: {app: {{app2}}}}
