empty-dir-over-its-limit:
  script: &fill mkdir -p /data; sleep 10; head -c 4194304 /dev/zero > /data/f; sleep 999
  container: &data {volumeMounts: [{name: data, mountPath: /data}]}
  spec: &limited {volumes: [{name: data, emptyDir: {sizeLimit: 1Mi}}]}
  steps: &evicted [finished: true, sleep: 15]
evicted-container-handles-the-signal:
  script: trap 'exit 0' TERM; sleep 10; head -c 4194304 /dev/zero > /data/f; sleep 999 & wait
  container: *data
  spec: {<<: *limited, restartPolicy: Always}
  steps: *evicted
pod-over-its-storage-limit: {script: *fill, container: &storage {resources: {limits: {ephemeral-storage: 1Mi}}}, steps: *evicted}
container-over-its-storage-limit:
  script: *fill
  container: *storage
  spec: {restartPolicy: Always, containers: [{name: other, script: sleep 999, resources: {limits: {ephemeral-storage: 50Mi}}}]}
  steps: *evicted
storage-within-its-limit: {script: *fill, container: {resources: {limits: {ephemeral-storage: 50Mi}}}, steps: [ready: true, sleep: 40]}
eviction-api:
  script: &idle trap 'echo term; exit 0' TERM; echo up; sleep 999 & wait
  steps: [log: up, evict: true, finished: true]
budget-refuses-an-eviction:
  objects: &budget [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: budget}, spec: {minAvailable: 1, selector: {}}}]
  script: *idle
  steps: [log: up, sleep: 5, evict: true]
budget-ignores-a-pending-pod:
  objects: *budget
  container: {envFrom: [secretRef: {name: absent}]}
  steps: [waiting: CreateContainerConfigError, evict: true, finished: true]
init-container-fills-the-volume:
  script: echo started
  spec:
    terminationGracePeriodSeconds: 2
    initContainers: [{name: download, script: dd if=/dev/zero of=/cache/model bs=1M count=3 2>/dev/null; sleep 3600, volumeMounts: [{name: cache, mountPath: /cache}]}]
    volumes: [{name: cache, emptyDir: {sizeLimit: 1M}}]
two-budgets-select-the-pod:
  objects:
    - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: app}, spec: {minAvailable: 0, selector: {matchLabels: {app: case}}}}
    - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: all}, spec: {minAvailable: 0, selector: {}}}
  script: sleep 3600
  steps: [ready: true, sleep: 3, evict: true, sleep: 3]
budget-with-a-wrong-selector:
  objects: [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: app}, spec: {minAvailable: 1, selector: {matchLabels: {run: case}}}}]
  script: trap 'echo bye; exit 143' SIGTERM; echo up; sleep 3600 & wait $!
  spec: {restartPolicy: Always}
  steps: [ready: true, sleep: 3, evict: true, finished: true]
budget-for-an-unmanaged-pod:
  objects: [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: app}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: case}}}}]
  script: sleep 3600
  steps: [ready: true, sleep: 5, evict: true, sleep: 3]
budget-always-allows-an-unready-pod:
  objects: [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: app}, spec: {minAvailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app: case}}}}]
  script: echo up; sleep 3600
  container: {readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 600}}
  spec: {terminationGracePeriodSeconds: 3}
  steps: [log: up, evict: true, finished: true]
volume-counts-toward-the-storage-limit:
  script: sleep 5; dd if=/dev/zero of=/backup/dump bs=1024k count=6 2>/dev/null; sleep 3600
  container: {resources: {limits: {ephemeral-storage: 4Mi}}, volumeMounts: [{name: backup, mountPath: /backup}]}
  spec: {restartPolicy: OnFailure, volumes: [{name: backup, emptyDir: {sizeLimit: 1Gi}}]}
  steps: [finished: true, sleep: 15]
