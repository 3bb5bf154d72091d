title: Projected and temporary volumes
release: 0.5.0
about: Compare two ways to mount a file, combine several sources in one directory, and overfill a cache.
minutes: 15
prepare: true
editor: nano
concepts: [subPath, projected volume, sizeLimit]
outcomes:
  - Tell which mounted files follow a change to a ConfigMap
  - Combine ConfigMaps and Secrets in one directory
  - Limit the size of a temporary volume, on disk or in memory
misconceptions:
  - belief: Every file that is mounted from a ConfigMap follows its changes.
    step: predict-update
members: 3
workers: 2
layout: terminal
level: application
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {color: blue}
---
apiVersion: v1
kind: Secret
metadata: {name: access}
stringData: {reader: example-reader, admin: example-admin}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      volumes:
        - {name: settings, configMap: {name: settings}}
        - {name: cache, emptyDir: {sizeLimit: 1Mi}}
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - {name: settings, mountPath: /settings}
            - {name: settings, mountPath: /etc/color, subPath: color}
            - {name: cache, mountPath: /cache}
