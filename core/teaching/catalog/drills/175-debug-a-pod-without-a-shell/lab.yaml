title: Debug a Pod without a shell
release: 0.3.0
about: Inspect a running container with an ephemeral container, and correct its Service.
kind: task
domain: observability
difficulty: hard
minutes: 10
workers: 1
variants:
  actual: [6143, 7219, 8457, 9731]
  debugger: [debugger, inspector, toolbox]
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
