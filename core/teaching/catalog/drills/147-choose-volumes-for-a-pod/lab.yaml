title: Choose volumes for a Pod
release: 0.3.0
about: Give a container a cache in memory, and one directory with files from three sources.
kind: task
domain: design
difficulty: hard
minutes: 11
workers: 1
variants:
  size: [16, 32, 48]
  cache: [/cache, /scratch, /work]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {production: workers=8, staging: workers=1}
---
apiVersion: v1
kind: Secret
metadata: {name: access}
stringData: {reader: sample-reader-token, admin: sample-admin-token}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{app}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{app}}}
  template:
    metadata:
      labels: {app: {{app}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: busybox:1.36
          command: [sleep, infinity]
