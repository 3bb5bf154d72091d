title: Autoscale a Deployment
release: 0.3.0
about: Scale on CPU utilization, and control how soon Pods are removed.
kind: task
domain: workloads
difficulty: medium
minutes: 6
workers: 1
variants:
  cpu: [100m, 150m, 200m, 250m]
  target: [50, 60, 65, 75]
  most: [4, 5, 6, 8]
  window: [30, 45, 90, 120]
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
