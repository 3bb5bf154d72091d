title: Migrate from removed API versions
release: 0.3.0
about: Update old manifests so that the cluster accepts them again.
kind: task
domain: observability
difficulty: medium
minutes: 9
workers: 1
variants:
  hour: [1, 3, 5]
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: 80}]
