title: Writes fail, and so does the repair
release: 0.3.0
about: Nobody can change a configuration or start a Pod, but the applications keep serving.
domain: architecture
difficulty: hard
variants:
  guard: [config-guard, policy-check, compliance]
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
          image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{guard}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{guard}}}}
  template:
    metadata: {labels: {app: {{guard}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: registry.k8s.io/e2e-test-images/agnhost:2.53
          args: [webhook, "--port={{port}}"]
          ports: [{name: https, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /readyz, port: https, scheme: HTTPS}}
---
apiVersion: v1
kind: Service
metadata: {name: {{guard}}, namespace: {{namespace2}}}
spec:
  selector: {app: {{guard}}}
  ports: [{port: 443, targetPort: https}]
