- lab: apps-storage-classes
  step: class
  name: a default class
  do:
    - |
      apply
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: disk.csi.cluster-viz.dev
      reclaimPolicy: Delete
      volumeBindingMode: Immediate
  shows: A default class applies only to claims that name no class

- lab: apps-storage-classes
  step: expand
  name: a larger PersistentVolume
  do:
    - |
      $ kubectl patch $(kubectl get pv -o name) -p '{"spec": {"capacity": {"storage": "2Gi"}}}'
  shows: You changed the capacity that the PersistentVolume states

- lab: apps-storage-classes
  step: retain
  name: the policy of the class
  do:
    - kubectl delete storageclass durable
    - |
      kubectl apply -f -
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: durable}
      provisioner: disk.csi.cluster-viz.dev
      reclaimPolicy: Retain
  shows: The class now has the policy Retain, but the existing volume still

- lab: apps-storage-classes
  step: release
  name: ledger keeps running
  do:
    - kubectl delete pvc data --wait=false
  shows: The claim is marked for deletion, but a Pod of ledger still

- lab: apps-storage-classes
  step: release
  name: a claim without volumeName
  do:
    - kubectl scale deployment ledger --replicas=0
    - kubectl delete pvc data
    - |
      apply
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        storageClassName: durable
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
  shows: The new claim got a new, empty volume

- lab: apps-storage-classes
  step: rebind
  name: only more replicas
  do:
    - kubectl scale deployment ledger --replicas=1
  shows: The Pod waits for its claim, and the volume is still reserved

- lab: apps-storage-classes
  step: local
  name: another class
  do:
    - |
      apply
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: node-logs}
      spec:
        storageClassName: durable
        capacity: {storage: 5Gi}
        accessModes: [ReadWriteOnce]
        persistentVolumeReclaimPolicy: Retain
        local: {path: /var/log}
        nodeAffinity:
          required:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: kubernetes.io/hostname, operator: In, values: [worker-2]}
  shows: Your volume and the claim differ in their class

- lab: apps-storage-classes
  step: local
  name: a small volume
  do:
    - |
      apply
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: node-logs}
      spec:
        storageClassName: manual
        capacity: {storage: 1Gi}
        accessModes: [ReadWriteOnce]
        persistentVolumeReclaimPolicy: Retain
        local: {path: /var/log}
        nodeAffinity:
          required:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: kubernetes.io/hostname, operator: In, values: [worker-2]}
  shows: Your volume is smaller than the claim's request

- lab: apps-storage-classes
  step: challenge
  name: the policy of the class
  do:
    - |
      apply
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: premium}
      provisioner: disk.csi.cluster-viz.dev
      allowVolumeExpansion: true
    - run 20s
    - kubectl delete storageclass premium
    - |
      apply
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: premium}
      provisioner: disk.csi.cluster-viz.dev
      reclaimPolicy: Retain
      allowVolumeExpansion: true
  shows: The class now has the policy Retain, but the existing volume still
