title: Move a volume to another namespace
release: 0.3.0
about: Bind an existing volume to a new claim without losing its data.
kind: task
domain: storage
difficulty: hard
minutes: 11
workers: 1
variants:
  size: [1Gi, 2Gi, 4Gi]
  count: [1284, 3907, 5512, 7046]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace2}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{app}}-data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{size}}}}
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
        - name: main
          image: busybox:1.36
          command: [sleep, infinity]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app}}-data}}]
