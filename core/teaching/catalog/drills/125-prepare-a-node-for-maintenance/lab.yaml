title: Prepare a node for maintenance
release: 0.3.0
about: Empty a node without losing any of its applications.
kind: task
domain: workloads
difficulty: medium
minutes: 7
workers: 2
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
          volumeMounts: [{name: cache, mountPath: /cache}]
      volumes: [{name: cache, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: {{app2}}, labels: {app: {{app2}}}}
spec:
  nodeName: {{node}}
  terminationGracePeriodSeconds: 1
  containers:
    - name: server
      image: hashicorp/http-echo:1.0
      args: ["-listen=:{{port}}", "-text={{app2}} is up"]
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: {{port}}}]
