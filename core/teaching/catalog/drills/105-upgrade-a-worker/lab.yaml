title: Upgrade a worker node
release: 0.3.0
about: Bring a worker node to the version of the control plane.
kind: task
domain: architecture
difficulty: medium
minutes: 9
cluster_layout: kubeadm
workers: 1
variants:
  minor, version: [["1.37", "1.37.1"], ["1.38", "1.38.0"], ["1.38", "1.38.1"]]
  pods: [80, 90, 100, 120]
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
