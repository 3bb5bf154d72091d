# Written by `make compare NAME=nodes OPTIONS=--record`.
signal-is-handled: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
  log main: bye\n
signal-is-ignored: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
trap-waits-for-the-foreground: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
handler-fails: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=7 reason=Error message=why\n
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
  log main: bye\n
shared-processes-get-the-signal: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=143 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
stop-signal-of-the-image: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/nginx:1.27 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
  log main: quit\n
still-terminating: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
grace-period-of-the-request: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
no-grace-period: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: hi\n
  log main: bye\n
deleted-during-init: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container init: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state init: terminated containerID exitCode=0 reason=Completed
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event init: Normal Pulled
  event init: Normal Created Created container: init
  event init: Normal Started Started container init
  event init: Normal Killing Stopping container init
  log init: hi\n
  log init: bye\n
deleted-before-the-mount: |
  pod: hostIP phase=Failed qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : secret "absent" not found
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : object "NAMESPACE"/"absent" not registered
deleted-in-a-crash-loop: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=some started=false
  state main: terminated containerID exitCode=3 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning BackOff Back-off restarting failed container main in pod case_NAMESPACE(UID)
sidecar-stops-last: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container sidecar: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state sidecar: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event sidecar: Normal Pulled
  event sidecar: Normal Created Created container: sidecar
  event sidecar: Normal Started Started container sidecar
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event sidecar: Normal Killing Stopping container sidecar
  event main: Normal Killing Stopping container main
  log main: hi\n
  log sidecar: up\n
  log sidecar: main\n
sidecar-ends-with-the-pod: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container sidecar: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state sidecar: terminated containerID exitCode=137 reason=Error
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event sidecar: Normal Pulled
  event sidecar: Normal Created Created container: sidecar
  event sidecar: Normal Started Started container sidecar
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event sidecar: Normal Killing Stopping container sidecar
active-deadline: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=DeadlineExceeded startTime message=Pod was active on the node longer than the specified deadline
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event pod: Normal DeadlineExceeded Pod was active on the node longer than the specified deadline
  event main: Normal Killing Stopping container main
  log main: hi\n
  log main: bye\n
image-is-changed: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/nginx:1.27 imageID ready=true resources={} restartCount=1 started=true
  state main: running
  lastState main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Container main definition changed, will be restarted
  event main: Normal Pulled
  log main: hi\n
  log main (previous): hi\n
  log main (previous): bye\n
message-in-another-file: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed message=done\n
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
message-from-the-log: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error message=11\n12\n13\n14\n15\n16\n17\n18\n19\n20\n21\n22\n23\n24\n25\n26\n27\n28\n29\n30\n31\n32\n33\n34\n35\n36\n37\n38\n39\n40\n41\n42\n43\n44\n45\n46\n47\n48\n49\n50\n51\n52\n53\n54\n55\n56\n57\n58\n59\n60\n61\n62\n63\n64\n65\n66\n67\n68\n69\n70\n71\n72\n73\n74\n75\n76\n77\n78\n79\n80\n81\n82\n83\n84\n85\n86\n87\n88\n89\n90\n
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 1\n
  log main: 2\n
  log main: 3\n
  log main: 4\n
  log main: 5\n
  log main: 6\n
  log main: 7\n
  log main: 8\n
  log main: 9\n
  log main: 10\n
  log main: 11\n
  log main: 12\n
  log main: 13\n
  log main: 14\n
  log main: 15\n
  log main: 16\n
  log main: 17\n
  log main: 18\n
  log main: 19\n
  log main: 20\n
  log main: 21\n
  log main: 22\n
  log main: 23\n
  log main: 24\n
  log main: 25\n
  log main: 26\n
  log main: 27\n
  log main: 28\n
  log main: 29\n
  log main: 30\n
  log main: 31\n
  log main: 32\n
  log main: 33\n
  log main: 34\n
  log main: 35\n
  log main: 36\n
  log main: 37\n
  log main: 38\n
  log main: 39\n
  log main: 40\n
  log main: 41\n
  log main: 42\n
  log main: 43\n
  log main: 44\n
  log main: 45\n
  log main: 46\n
  log main: 47\n
  log main: 48\n
  log main: 49\n
  log main: 50\n
  log main: 51\n
  log main: 52\n
  log main: 53\n
  log main: 54\n
  log main: 55\n
  log main: 56\n
  log main: 57\n
  log main: 58\n
  log main: 59\n
  log main: 60\n
  log main: 61\n
  log main: 62\n
  log main: 63\n
  log main: 64\n
  log main: 65\n
  log main: 66\n
  log main: 67\n
  log main: 68\n
  log main: 69\n
  log main: 70\n
  log main: 71\n
  log main: 72\n
  log main: 73\n
  log main: 74\n
  log main: 75\n
  log main: 76\n
  log main: 77\n
  log main: 78\n
  log main: 79\n
  log main: 80\n
  log main: 81\n
  log main: 82\n
  log main: 83\n
  log main: 84\n
  log main: 85\n
  log main: 86\n
  log main: 87\n
  log main: 88\n
  log main: 89\n
  log main: 90\n
no-message-after-success: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: fine\n
first-process-ignores-signals: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: Killed\n
  log main: 137\n
  log main: Terminated\n
  log main: 143\n
children-end-with-the-container: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: early\n
deadline-before-the-start: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=DeadlineExceeded startTime message=Pod was active on the node longer than the specified deadline
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: terminated exitCode=137 reason=ContainerStatusUnknown message=The container could not be located when the pod was terminated
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: secret "absent" not found
  event pod: Normal DeadlineExceeded Pod was active on the node longer than the specified deadline
  log main: 400 container "main" in pod "case" is terminated\n
deadline-during-init: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort reason=DeadlineExceeded startTime message=Pod was active on the node longer than the specified deadline
  conditions: PodReadyToStartContainers=False, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [init], Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container init: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state init: terminated containerID exitCode=137 reason=Error
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event init: Normal Pulled
  event init: Normal Created Created container: init
  event init: Normal Started Started container init
  event pod: Normal DeadlineExceeded Pod was active on the node longer than the specified deadline
  event init: Normal Killing Stopping container init
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
killed-during-init: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [init next], Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container init: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state init: terminated containerID exitCode=137 reason=Error
  container next: image=busybox:1.36 ready=false restartCount=0 started=false
  state next: waiting reason=PodInitializing
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event init: Normal Pulled
  event init: Normal Created Created container: init
  event init: Normal Started Started container init
  event init: Normal Killing Stopping container init
  log init: hi\n
two-containers-are-deleted: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  container other: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state other: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event other: Normal Pulled
  event other: Normal Created Created container: other
  event other: Normal Started Started container other
  event main: Normal Killing Stopping container main
  event other: Normal Killing Stopping container other
  log main: hi\n
  log main: bye\n
message-after-a-start-error: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
image-is-changed-to-a-bad-one: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: waiting reason=InvalidImageName message=Failed to apply default image tag "a b": couldn't parse image name "a b": invalid reference format
  lastState main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Container main definition changed, will be restarted
  event main: Warning InspectFailed Failed to apply default image tag "a b": couldn't parse image name "a b": invalid reference format
  event main: Warning Failed Error: InvalidImageName
  log main: hi\n
  log main: bye\n
wrapper-script-without-exec: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: preparing\n
  log main: serving\n
cleanup-outlasts-the-grace-period: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: saving\n
exit-trap-writes-the-message: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error message=migration ended with 2\n
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: migrating\n
  log main: sh: cd: line 4: can't cd to /migrations: No such file or directory\n
wrapper-forwards-the-signal: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=143 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: forwarding\n
  log main: status 143\n
handler-does-not-exit: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: caught TERM\n
log-shipper-keeps-the-pod-running: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  container shipper: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state shipper: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event shipper: Normal Pulled
  event shipper: Normal Created Created container: shipper
  event shipper: Normal Started Started container shipper
  log shipper: report written\n
