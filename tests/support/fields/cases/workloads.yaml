ReplicaSet: &replicas
  kind: ReplicaSet
  labels: {app: x, tier: web, copied: !optional label}
  container: {name: !either [c, other]}
  spec: &counts
    replicas: !optional 2
    minReadySeconds: !optional 30
    selector: &selector {matchLabels: {app: x, tier: !optional web}}
  steps:
  - get ReplicaSet status.readyReplicas status.availableReplicas
  - &pods get Pod metadata.labels.copied status.containerStatuses.name
  - relabel tier
  - &owners get Pod metadata.ownerReferences.controller
  expect: ^2:0?\nlabel:c label:c\n  True True$
ReplicationController:
  <<: *replicas
  kind: ReplicationController
  spec: {<<: *counts, selector: {app: x, tier: !optional web}}
  steps: [get ReplicationController status.readyReplicas status.availableReplicas, *pods, relabel tier, *owners]
Deployment:
  <<: *replicas
  kind: Deployment
  steps: [get Deployment status.readyReplicas status.availableReplicas, *pods, relabel tier, *owners]
DaemonSet:
  <<: *replicas
  kind: DaemonSet
  spec: {<<: *counts, replicas: null}
  steps: [get DaemonSet status.numberReady status.numberAvailable, *pods, relabel tier, *owners]
StatefulSet:
  <<: *replicas
  kind: StatefulSet
  spec: {<<: *counts, podManagementPolicy: !optional Parallel}
  steps: [get StatefulSet status.readyReplicas status.availableReplicas, *pods, relabel tier, *owners]
  expect: ^2:0?\nlabel:c label:c\n $
stuck rollout of a Deployment:
  kind: Deployment
  spec:
    replicas: 2
    paused: !either [false, true]
    progressDeadlineSeconds: !optional 3
    strategy: {rollingUpdate: {maxSurge: !optional 0, maxUnavailable: !either [1, 2]}}
  steps:
  - &break "patch KIND/x spec: {template: {spec: {containers: [{name: c, image: 'busybox:none'}]}}}"
  - wait 8
  - &phases get Pod status.phase
  - get Deployment status.conditions.reason
  expect: [^Pending Running\n, ProgressDeadlineExceeded]
recreated Deployment:
  kind: Deployment
  spec: {strategy: {type: !optional Recreate}}
  steps: &stuck [*break, wait 5, *phases]
  expect: ^Pending$
history of a Deployment:
  kind: Deployment
  spec: {revisionHistoryLimit: !optional 0}
  steps: [&update "patch KIND/x spec: {template: {metadata: {labels: {v: new}}}}", wait 8, get ReplicaSet spec.replicas]
  expect: ^1$
history of a DaemonSet: &history
  kind: DaemonSet
  spec: {revisionHistoryLimit: !optional 0, updateStrategy: {type: !either [RollingUpdate, OnDelete]}}
  steps: [*update, wait 8, get ControllerRevision revision]
  expect: ^2$
history of a StatefulSet: {<<: *history, kind: StatefulSet}
unavailable Pods of a DaemonSet:
  kind: DaemonSet
  spec: {updateStrategy: {rollingUpdate: {maxUnavailable: !optional 2}}}
  steps: *stuck
  expect: ^Pending Pending$
surge of a DaemonSet:
  kind: DaemonSet
  spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: !either [2, 1]}}}
  steps: *stuck
  expect: ^Pending Pending Running Running$
stuck rollout of a StatefulSet:
  kind: StatefulSet
  spec:
    replicas: 3
    podManagementPolicy: Parallel
    updateStrategy: {rollingUpdate: {maxUnavailable: !optional 3, partition: !optional 1}}
  steps: *stuck
  expect: ^Pending Pending Running$
names in a StatefulSet:
  kind: StatefulSet
  spec: {serviceName: !optional db, ordinals: {start: !optional 5}}
  steps: [exec x-5 hostname -f]
  expect: ^x-5.db.n
claims of a StatefulSet:
  kind: StatefulSet
  spec:
    replicas: 2
    persistentVolumeClaimRetentionPolicy: {whenScaled: !optional Delete, whenDeleted: !optional Delete}
    volumeClaimTemplates:
    - metadata: {name: !either [data, other]}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: !either [1Gi, 2Gi]}}}
  steps:
  - "patch KIND/x spec: {replicas: 1}"
  - wait 5
  - &claims get PersistentVolumeClaim metadata.name status.capacity.storage
  - delete KIND/x
  - wait 5
  - *claims
  expect: ^data-x-0:1Gi\n\Z
