title: kubectl fails for one user
release: 0.3.0
about: A colleague's kubectl cannot connect, but yours works.
domain: troubleshooting
difficulty: easy
cluster_layout: kubeadm
workers: 1
variants:
  wrong: ["6433", "6444", "8443", "9999"]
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
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
