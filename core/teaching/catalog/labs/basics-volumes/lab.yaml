title: Volumes
release: 0.5.0
about: Find out which files survive a restart, and give an application storage that outlives its Pod.
minutes: 23
prepare: true
editor: nano
concepts: [volume, emptyDir, PersistentVolumeClaim, PersistentVolume, StorageClass, reclaim policy]
outcomes:
  - Tell which files survive a restart, and which survive a new Pod
  - Claim persistent storage, and mount it in a Pod
  - Delete storage that you no longer need
misconceptions:
  - belief: As with docker restart, a restarted container keeps its files.
    step: predict-restart
  - belief: Every volume outlives its Pod.
    step: predict-replace
  - belief: Like a Docker volume, a persistent volume always stays on one machine.
    step: predict-move
members: 3
workers: 2
layout: terminal
level: application
highlight: [pod/default/notes-*]
omit: [etcd, node-components, node-usage, system-pods]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  replicas: 1
  selector: {matchLabels: {app: notes}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: notes}}
    spec:
      volumes: [{name: data, emptyDir: {}}]
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts: [{name: data, mountPath: /data}]
