title: Serve files from a local disk
release: 0.3.0
about: Offer a node's directory as a volume, claim it, and mount it.
kind: task
domain: storage
difficulty: medium
minutes: 9
workers: 2
variants:
  directory: [/mnt/disk1, /srv/site, /data/pages]
  size: [1Gi, 2Gi, 5Gi]
  count: [1284, 3907, 5512, 7046]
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
      containers: [{name: server, image: "nginx:1.27"}]
