title: StorageClasses and retained volumes
release: 0.5.0
about: Define a class of storage, expand a volume, recover the data of a deleted claim, and use a node's own disk.
minutes: 20
prepare: true
editor: nano
concepts: [StorageClass, reclaim policy, claimRef, nodeAffinity]
outcomes:
  - Create a StorageClass, and expand a volume
  - Keep a volume after its claim is deleted, and recover its data
  - Offer a directory of a node as a volume
misconceptions:
  - belief: A new claim with the same name gets the retained volume back.
    step: predict-retain
members: 3
workers: 2
layout: terminal
level: application
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: durable, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - name: ledger
          image: busybox:1.37
          command: [sh, -c, "hostname >> /data/pods; cat /data/pods; sleep infinity"]
          volumeMounts: [{name: data, mountPath: /data}]
