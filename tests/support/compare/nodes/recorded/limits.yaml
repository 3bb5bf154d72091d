# Written by `make compare NAME=nodes OPTIONS=--record`.
best-effort: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 1000\n
  log main: memory.max:max\n
  log main: memory.high:max\n
  log main: memory.min:0\n
  log main: memory.oom.group:1\n
  log main: memory.swap.max:max\n
  log main: cpu.max:max 100000\n
  log main: cpu.weight:1\n
guaranteed: |
  pod: hostIP phase=Succeeded podIP qosClass=Guaranteed startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"cpu":"400m","memory":"100M"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"cpu":"400m","memory":"100M"},"requests":{"cpu":"400m","memory":"100M"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: -997\n
  log main: memory.max:99999744\n
  log main: memory.high:max\n
  log main: memory.min:0\n
  log main: memory.oom.group:1\n
  log main: memory.swap.max:max\n
  log main: cpu.max:40000 100000\n
  log main: cpu.weight:16\n
burstable: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"cpu":"10m","memory":"1Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"cpu":"1500m"},"requests":{"cpu":"10m","memory":"1Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 999\n
  log main: memory.max:max\n
  log main: memory.high:max\n
  log main: memory.min:0\n
  log main: memory.oom.group:1\n
  log main: memory.swap.max:max\n
  log main: cpu.max:150000 100000\n
  log main: cpu.weight:1\n
cgroup-is-read-only: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 0::/\n
  log main: low 0\n
  log main: high 0\n
  log main: max 0\n
  log main: oom 0\n
  log main: oom_kill 0\n
  log main: oom_group_kill 0\n
  log main: sh: can't create /sys/fs/cgroup/memory.max: Read-only file system\n
memory-in-millibytes: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "kube-api-access" : write /var/lib/kubelet/pods/UID/volumes/kubernetes.io~projected/kube-api-access/..TIME/FILE: no space left on device
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "kube-api-access" : write /var/lib/kubelet/pods/UID/volumes/kubernetes.io~projected/kube-api-access/..TIME/FILE: no space left on device
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "kube-api-access" : write /var/lib/kubelet/pods/UID/volumes/kubernetes.io~projected/kube-api-access/..TIME/FILE: no space left on device
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
memory-in-bytes: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "kube-api-access" : write /var/lib/kubelet/pods/UID/volumes/kubernetes.io~projected/kube-api-access/..TIME/FILE: no space left on device
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "kube-api-access" : write /var/lib/kubelet/pods/UID/volumes/kubernetes.io~projected/kube-api-access/..TIME/FILE: no space left on device
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "kube-api-access" : write /var/lib/kubelet/pods/UID/volumes/kubernetes.io~projected/kube-api-access/..TIME/FILE: no space left on device
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
memory-in-bytes-without-a-token: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: unable to apply cgroup configuration: mkdir /sys/fs/cgroup/kubepods/burstable/podUID/ID: cannot allocate memory: unknown
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
memory-in-kibibytes: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
tiny-limit-beside-no-limit: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: allocatedResources={"memory":"128Ki"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"128Ki"},"requests":{"memory":"128Ki"}} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown
  container other: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state other: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown
  event other: Normal Pulled
  event other: Normal Created Created container: other
  event other: Normal Started Started container other
out-of-memory: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=OOMKilled
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: start\n
child-out-of-memory: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=OOMKilled
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
large-buffer: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=OOMKilled
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
out-of-memory-loop: |
  pod: hostIP phase=Running podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=some started=false
  state main: waiting reason=CrashLoopBackOff message=back-off DELAY restarting failed container=main pod=case_NAMESPACE(UID)
  lastState main: terminated containerID exitCode=137 reason=OOMKilled
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning BackOff Back-off restarting failed container main in pod case_NAMESPACE(UID)
init-out-of-memory: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [init], Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container init: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state init: terminated containerID exitCode=137 reason=OOMKilled
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event init: Normal Pulled
  event init: Normal Created Created container: init
  event init: Normal Started Started container init
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
shared-memory-counts: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=OOMKilled
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
memory-volume-follows-the-limit: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 1K-blocks\n
  log main: 32768\n
  log main: 32768\n
limits-in-variables: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"cpu":"10m","memory":"64Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"64Mi"},"requests":{"cpu":"10m","memory":"64Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 1 67108864\n
pod-level-limit: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 67108864\n
too-large-to-schedule: |
  pod: phase=Pending qosClass=Burstable
  conditions: PodScheduled=False reason=Unschedulable message=no node is available: Insufficient memory
  event pod: Warning FailedScheduling no node is available: Insufficient memory
  event pod: Warning FailedScheduling no node is available: Insufficient memory
too-large-for-its-node: |
  pod: phase=Failed qosClass=Burstable reason=OutOfcpu startTime message=Pod was rejected: Node didn't have enough resource: cpu, requested: 900000, used: N, capacity: N
  conditions:
  event pod: Warning OutOfcpu Node didn't have enough resource: cpu, requested: 900000, used: N, capacity: N
missing-device: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"example.com/gpu":"1"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"example.com/gpu":"1"},"requests":{"example.com/gpu":"1"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
wrong-node-selector: |
  pod: phase=Failed qosClass=BestEffort reason=NodeAffinity startTime message=Pod was rejected: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector
  conditions:
  event pod: Warning NodeAffinity Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector
half-a-mebibyte: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
one-mebibyte: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
two-mebibytes: |
  pod: hostIP phase=Pending qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to start sandbox container task "ID": cannot start a stopped process: unknown
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown
  event pod: Warning FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = failed to start sandbox container task "ID": cannot start a stopped process: unknown
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
request-above-the-default-limit: |
  error: create: 422 Pod "case" is invalid: spec.containers[0].resources.requests: Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi
decimal-units-and-old-cgroup-paths: |
  pod: hostIP phase=Failed podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: allocatedResources={"cpu":"50m","memory":"100M"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"cpu":"750m","memory":"100M"},"requests":{"cpu":"50m","memory":"100M"}} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 99999744\n
  log main: 75000 100000\n
  log main: cat: can't open '/sys/fs/cgroup/memory/memory.limit_in_bytes': No such file or directory\n
second-container-out-of-memory: |
  pod: hostIP phase=Running podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [cache], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [cache], PodScheduled=True
  container cache: allocatedResources={"memory":"32Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"32Mi"},"requests":{"memory":"32Mi"}} restartCount=0 started=false
  state cache: terminated containerID exitCode=137 reason=OOMKilled
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event cache: Normal Pulled
  event cache: Normal Created Created container: cache
  event cache: Normal Started Started container cache
  log cache: warming up\n
  log main: serving\n
quota-needs-limits-on-init-containers: |
  error: create: 403 pods "case" is forbidden: failed quota: team: must specify limits.memory for: setup; requests.cpu for: setup
limits-from-a-limit-range: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"cpu":"20m","memory":"96Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"96Mi"},"requests":{"cpu":"20m","memory":"96Mi"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 96 MiB\n
  log main: max 100000\n
init-container-requests-whole-cpus: |
  pod: phase=Pending qosClass=Burstable
  conditions: PodScheduled=False reason=Unschedulable message=no node is available: Insufficient cpu, Insufficient memory
  event pod: Warning FailedScheduling no node is available: Insufficient cpu, Insufficient memory
  event pod: Warning FailedScheduling no node is available: Insufficient cpu, Insufficient memory
