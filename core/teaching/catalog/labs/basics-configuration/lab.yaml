title: ConfigMaps and Secrets
release: 0.5.0
about: Pass settings, files and passwords to a container, and find out when it sees a change.
minutes: 25
prepare: true
editor: nano
concepts: [ConfigMap, environment variable, volume, subPath, Secret, base64]
outcomes:
  - Pass settings to a container as variables or as files
  - Make a container pick up a changed setting
  - Keep a password in a Secret, and decode one
misconceptions:
  - belief: Changing a ConfigMap updates the environment variables of running containers.
    step: predict-variable
  - belief: A mounted ConfigMap is copied once, when the Pod starts.
    step: predict-file
  - belief: The values in a Secret are encrypted.
    step: decode
members: 3
workers: 2
layout: terminal
level: application
omit: [etcd, node-components, node-usage, system-pods]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, labels: {app: app}}
spec:
  replicas: 1
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers: [{name: nginx, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Secret
metadata: {name: locker}
data: {pin: NDgyNw==}
