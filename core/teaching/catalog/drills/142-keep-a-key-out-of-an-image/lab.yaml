title: Keep a key out of an image
release: 0.3.0
about: Rewrite a Dockerfile so that no layer contains a key, and roll out the result.
kind: task
domain: design
difficulty: hard
minutes: 12
workers: 1
variants:
  uid: [10001, 12000, 20500]
  key: [sample-key-amber, sample-key-cobalt, sample-key-olive]
  repository: ["registry.example.com/{{app}}"]
---
apiVersion: v1
kind: Service
metadata:
  name: {{app}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
