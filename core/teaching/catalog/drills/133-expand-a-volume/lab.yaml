title: Expand a volume
release: 0.3.0
about: Give an application more space, and protect its data.
kind: task
domain: storage
difficulty: easy
minutes: 5
workers: 1
variants:
  class: [economy, general, basic]
  size: [2Gi, 3Gi, 4Gi, 6Gi]
  count: [1284, 3907, 5512, 7046]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: {{class}}}
provisioner: disk.csi.cluster-viz.dev
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{app}}-data}
spec:
  storageClassName: {{class}}
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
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
