# Written by `make compare NAME=nodes OPTIONS=--record`.
empty-dir: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data 777 0 0\n
  log main: /memory 1777 0 0\n
  log main: /dev/shm 1777 0 0\n
  log main: /dev/termination-log 666 0 0\n
  log main: /etc/hosts 644 0 0\n
  log main: Filesystem           1K-blocks      Used Available Use% Mounted on\n
  log main: tmpfs                     8192         0      8192   0% /memory\n
  log main: shm                      65536         0     65536   0% /dev/shm\n
memory-volume-is-full: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: cat: write error: No space left on device\n
  log main: 1048576 /data/f\n
  log main: sh: write error: No space left on device\n
  log main: 1\n
unknown-medium: |
  pod: hostIP phase=Pending qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : unknown storage medium "memory"
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
read-only-mount: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: touch: /data/f: Read-only file system\n
  log main: mkdir: can't create directory '/data/d': Read-only file system\n
  log main: chmod: /data: Read-only file system\n
  log main: rmdir: '/data': Device or resource busy\n
  log main: sh: can't create /data/f: Read-only file system\n
read-only-root: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sh: can't create /tmp/f: Read-only file system\n
  log main: sh: can't create /etc/resolv.conf: Read-only file system\n
  log main: sh: can't create /etc/hostname: Read-only file system\n
  log main: rm: can't remove '/etc/passwd': Read-only file system\n
config-map-layout: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: a\n
  log main: b\n
  log main: ..data/a\n
  log main: . 777 0 0\n
  log main: ..data 755 0 0\n
  log main: a 644 0 0\n
  log main: one\n
  log main: rm: can't remove 'a': Read-only file system\n
  log main: chmod: b: Read-only file system\n
  log main: sh: can't create b: Read-only file system\n
config-map-items: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: b\n
  log main: sub\n
  log main: ..data/sub\n
  log main: sub 755\n
  log main: sub/a 400\n
  log main: b 620\n
config-map-update: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: one\n
  log main: new\n
  log main: one\n
  log main: a\n
missing-config-map: |
  pod: hostIP phase=Pending qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : configmap "config" not found
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
missing-config-map-is-not-mounted: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: hi\n
missing-key: |
  pod: hostIP phase=Pending qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : configmap references non-existent config key: z
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
two-missing-volumes: |
  pod: hostIP phase=Pending qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "b" : [configmap "b" not found, secret "c" not found]
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "a" : secret "a" not found
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
secret-arrives-late: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : secret "late" not found
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: late\n
  log main: tmpfs /data tmpfs ro\n
optional-secret: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 1777\n
projected-volume: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"memory":"100M"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"limits":{"memory":"100M"},"requests":{"memory":"100M"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: . 1777\n
  log main: a 644\n
  log main: b 644\n
  log main: labels 644\n
  log main: memory 644\n
  log main: token 644\n
  log main: a="one"\n
  log main: b="two"\n
  log main: 96
sub-path-file: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: one\n
  log main: regular file 644\n
  log main: directory 777\n
  log main: rm: can't remove '/etc/a': Device or resource busy\n
  log main: sed: can't move '/etc/aXXXXXX' to '/etc/a': Device or resource busy\n
  log main: sh: can't create /etc/a: Read-only file system\n
sub-path-expression: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data\n
  log main: /data/a\n
  log main: /data/a/b\n
  log main: /data/a/b/f\n
  log main: 777\n
sub-path-without-a-value: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=CreateContainerConfigError message=missing value for A
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: missing value for A
  log main: 400 container "main" in pod "case" is waiting to start: CreateContainerConfigError\n
directory-on-a-file: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/data" to rootfs at "/bin/sh": mount /var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/data:/bin/sh (via /proc/self/fd/6), flags: 0x5000: not a directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/data" to rootfs at "/bin/sh": mount /var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/data:/bin/sh (via /proc/self/fd/6), flags: 0x5000: not a directory: unknown
file-on-a-directory: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volume-subpaths/data/main/0" to rootfs at "/tmp": mount /var/lib/kubelet/pods/UID/volume-subpaths/data/main/0:/tmp (via /proc/self/fd/6), flags: 0x5001: not a directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volume-subpaths/data/main/0" to rootfs at "/tmp": mount /var/lib/kubelet/pods/UID/volume-subpaths/data/main/0:/tmp (via /proc/self/fd/6), flags: 0x5001: not a directory: unknown
mount-hides-the-command: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "sh": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "sh": executable file not found in $PATH: unknown
nested-and-relative-mounts: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data:\n
  log main: inner\n
  log main: \n
  log main: /data/inner:\n
  log main: a\n
  log main: b\n
  log main: \n
  log main: /relative:\n
  log main: a\n
  log main: b\n
mount-inside-a-config-map: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: a\n
  log main: b\n
  log main: inner\n
missing-host-path: |
  pod: hostIP phase=Pending qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "data" : hostPath type check failed: /no/such is not a directory
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
missing-claim: |
  pod: phase=Pending qosClass=BestEffort
  conditions: PodScheduled=False reason=Unschedulable message=no node is available: persistentvolumeclaim "absent" not found
  event pod: Warning FailedScheduling no node is available: persistentvolumeclaim "absent" not found
without-a-token: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: ls: /var/run/secrets: No such file or directory\n
hosts-and-resolver: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: # Kubernetes-managed hosts file.\n
  log main: 127.0.0.1\tlocalhost\n
  log main: ::1\tlocalhost ip6-localhost ip6-loopback\n
  log main: fe00::0\tip6-localnet\n
  log main: fe00::0\tip6-mcastprefix\n
  log main: fe00::1\tip6-allnodes\n
  log main: fe00::2\tip6-allrouters\n
  log main: IP\tcase\n
  log main: \n
  log main: # Entries added by HostAliases.\n
  log main: 127.0.0.2\ta.test\tb.test\n
  log main: search a.test\n
  log main: nameserver 127.0.0.1\n
  log main: options ndots:2\n
  log main: case\n
file-inside-a-config-map: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volume-subpaths/data/main/1" to rootfs at "/data/a": mount /var/lib/kubelet/pods/UID/volume-subpaths/data/main/1:/data/a (via /proc/self/fd/6), flags: 0x5001: not a directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volume-subpaths/data/main/1" to rootfs at "/data/a": mount /var/lib/kubelet/pods/UID/volume-subpaths/data/main/1:/data/a (via /proc/self/fd/6), flags: 0x5001: not a directory: unknown
mount-inside-a-read-only-mount: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/inner" to rootfs at "/data/inner": mkdir /run/containerd/io.containerd.runtime.v2.task/k8s.io/ID/rootfs/data/inner: read-only file system: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/inner" to rootfs at "/data/inner": mkdir /run/containerd/io.containerd.runtime.v2.task/k8s.io/main/rootfs/data/inner: read-only file system: unknown
secret-hides-the-token: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
config-map-on-etc: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/etc-hosts" to rootfs at "/etc/hosts": open /run/containerd/io.containerd.runtime.v2.task/k8s.io/ID/rootfs/etc/hosts: read-only file system: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/etc-hosts" to rootfs at "/etc/hosts": open /run/containerd/io.containerd.runtime.v2.task/k8s.io/main/rootfs/etc/hosts: read-only file system: unknown
mount-below-a-file: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/data" to rootfs at "/etc/passwd/data": open o_path procfd: open /run/containerd/io.containerd.runtime.v2.task/k8s.io/ID/rootfs/etc/passwd/data: not a directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/UID/volumes/kubernetes.io~empty-dir/data" to rootfs at "/etc/passwd/data": open o_path procfd: open /run/containerd/io.containerd.runtime.v2.task/k8s.io/main/rootfs/etc/passwd/data: not a directory: unknown
working-directory-in-a-config-map: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: mkdir /data/new: read-only file system: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: mkdir /data/new: read-only file system: unknown
changes-to-a-config-map: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sed: can't create temp file 'aXXXXXX': Read-only file system\n
  log main: mv: can't rename 'a': Read-only file system\n
  log main: cp: can't create 'c': Read-only file system\n
  log main: ln: c: Read-only file system\n
  log main: chown: a: Read-only file system\n
  log main: touch: a: Read-only file system\n
  log main: rm: can't remove '/data/a': Read-only file system\n
  log main: mv: can't rename '/data': Device or resource busy\n
  log main: umount: can't unmount /data: Operation not permitted\n
shared-between-containers: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container init: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state init: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event init: Normal Pulled
  event init: Normal Created Created container: init
  event init: Normal Started Started container init
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log init: a\n
  log main: a\n
  log main: a\n
  log main: IP\tcase\n
  log main: sh: /dev/shm/run: Permission denied\n
  log main: 126\n
sub-path-with-a-typo: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: app.conf\n
  log main: cat: read error: Is a directory\n
init-container-writes-beside-the-volume: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container build: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state build: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event build: Normal Pulled
  event build: Normal Created Created container: build
  event build: Normal Started Started container build
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log build: hello\n
  log main: cp: can't stat '/www/index.html': No such file or directory\n
  log main: tail: can't open '/www/access.log': No such file or directory\n
  log main: tail: no files\n
mode-in-decimal: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 620 root /root/.ssh/id_rsa\n
  log main: key\n
  log main: chmod: /root/.ssh/id_rsa: Read-only file system\n
labels-in-a-volume: |
  pod: hostIP phase=Succeeded podIP qosClass=Burstable startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: allocatedResources={"cpu":"25m"} containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={"requests":{"cpu":"25m"}} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: == build\n
  log main: 42\n
  log main: == cpu\n
  log main: 1\n
  log main: == labels\n
  log main: app="case"\n
  log main: tier="backend"\n
script-in-a-config-map-is-copied: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sh: /scripts/run.sh: Permission denied\n
  log main: running /scripts/run.sh\n
  log main: running /tmp/run.sh\n
recursive-copy-of-a-config-map: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container copy: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state copy: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event copy: Normal Pulled
  event copy: Normal Created Created container: copy
  event copy: Normal Started Started container copy
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: index.html\n
  log main: ..data/index.html\n
  log main: cat: can't open '/www/index.html': No such file or directory\n
volume-outlasts-a-restart: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=1 started=true
  state main: running
  lastState main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main:         2 /data/runs\n
  log main:         1 /tmp/runs\n
  log main:         3 total\n
  log main (previous):         1 /data/runs\n
  log main (previous):         1 /tmp/runs\n
  log main (previous):         2 total\n
secret-item-with-a-wrong-key: |
  pod: hostIP phase=Pending qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=ContainerCreating
  event pod: Normal Scheduled
  event pod: Warning FailedMount MountVolume.SetUp failed for volume "certs" : references non-existent secret key: tls.crt
  log main: 400 container "main" in pod "case" is waiting to start: ContainerCreating\n
