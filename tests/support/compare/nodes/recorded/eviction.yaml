# Written by `make compare NAME=nodes OPTIONS=--record`.
empty-dir-over-its-limit: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=Evicted startTime message=Usage of EmptyDir volume "data" exceeds the limit "1Mi".
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=1 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  lastState main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was deleted.  The container used to be Running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event pod: Warning Evicted Usage of EmptyDir volume "data" exceeds the limit "1Mi".
  event main: Normal Killing Stopping container main
  log main: 400 container "main" in pod "case" is terminated\n
evicted-container-handles-the-signal: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event pod: Warning Evicted Usage of EmptyDir volume "data" exceeds the limit "1Mi".
  event main: Normal Killing Stopping container main
  log main: unable to retrieve container logs for containerd://ID
pod-over-its-storage-limit: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=Evicted startTime message=Pod ephemeral local storage usage exceeds the total limit of containers 1Mi.
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=1 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  lastState main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was deleted.  The container used to be Running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event pod: Warning Evicted Pod ephemeral local storage usage exceeds the total limit of containers 1Mi.
  event main: Normal Killing Stopping container main
  log main: 400 container "main" in pod "case" is terminated\n
container-over-its-storage-limit: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=Evicted startTime message=Container main exceeded its local ephemeral storage limit "1Mi".
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=1 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  lastState main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was deleted.  The container used to be Running
  container other: image=busybox:1.36 ready=false restartCount=1 started=false
  state other: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  lastState other: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was deleted.  The container used to be Running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event other: Normal Pulled
  event other: Normal Created Created container: other
  event other: Normal Started Started container other
  event pod: Warning Evicted Container main exceeded its local ephemeral storage limit "1Mi".
  event main: Normal Killing Stopping container main
  event other: Normal Killing Stopping container other
  log main: 400 container "main" in pod "case" is terminated\n
  log other: 400 container "other" in pod "case" is terminated\n
storage-within-its-limit: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: allocatedResources={"ephemeral-storage":"50Mi"} containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={"limits":{"ephemeral-storage":"50Mi"},"requests":{"ephemeral-storage":"50Mi"}} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
eviction-api: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: DisruptionTarget=True reason=EvictionByEvictionAPI message=Eviction API: evicting, PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: term\n
budget-refuses-an-eviction: |
  error: evict: 429 Cannot evict pod as it would violate the pod's disruption budget.
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: up\n
budget-ignores-a-pending-pod: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: DisruptionTarget=True reason=EvictionByEvictionAPI message=Eviction API: evicting, PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: secret "absent" not found
init-container-fills-the-volume: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=Evicted startTime message=Usage of EmptyDir volume "cache" exceeds the limit "1M".
  conditions: PodReadyToStartContainers=False, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [download], Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container download: image=busybox:1.36 ready=false restartCount=1 started=false
  state download: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  lastState download: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was deleted.  The container used to be Running
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event download: Normal Pulled
  event download: Normal Created Created container: download
  event download: Normal Started Started container download
  event pod: Warning Evicted Usage of EmptyDir volume "cache" exceeds the limit "1M".
  event download: Normal Killing Stopping container download
  log download: 400 container "download" in pod "case" is terminated\n
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
two-budgets-select-the-pod: |
  error: evict: 500 This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event pod: Warning MultiplePodDisruptionBudgets Pod "NAMESPACE"/"case" matches multiple PodDisruptionBudgets.  Chose BUDGET arbitrarily.
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event pod: Warning MultiplePodDisruptionBudgets Pod "NAMESPACE"/"case" matches multiple PodDisruptionBudgets.  Chose BUDGET arbitrarily.
budget-with-a-wrong-selector: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: DisruptionTarget=True reason=EvictionByEvictionAPI message=Eviction API: evicting, PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=143 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: bye\n
budget-for-an-unmanaged-pod: |
  error: evict: 429 Cannot evict pod as it would violate the pod's disruption budget.
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
budget-always-allows-an-unready-pod: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: DisruptionTarget=True reason=EvictionByEvictionAPI message=Eviction API: evicting, PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: up\n
volume-counts-toward-the-storage-limit: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=Evicted startTime message=Pod ephemeral local storage usage exceeds the total limit of containers 4Mi.
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=1 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  lastState main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was deleted.  The container used to be Running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event pod: Warning Evicted Pod ephemeral local storage usage exceeds the total limit of containers 4Mi.
  event main: Normal Killing Stopping container main
  log main: 400 container "main" in pod "case" is terminated\n
