# Written by `make compare NAME=nodes OPTIONS=--record`.
root: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: Umask:\t0022\n
  log main: Uid:\t0\t0\t0\t0\n
  log main: Gid:\t0\t0\t0\t0\n
  log main: CapInh:\t0000000000000000\n
  log main: CapPrm:\t00000000a80425fb\n
  log main: CapEff:\t00000000a80425fb\n
  log main: CapBnd:\t00000000a80425fb\n
  log main: CapAmb:\t0000000000000000\n
  log main: NoNewPrivs:\t0\n
  log main: Seccomp:\t0\n
  log main: /root\n
user-without-an-account: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: uid=1000 gid=0(root) groups=0(root)\n
  log main: whoami: unknown uid 1000\n
  log main: /\n
  log main: touch: /f: Permission denied\n
  log main: mkdir: can't create directory '/app': Permission denied\n
  log main: chown: /tmp/f: Operation not permitted\n
  log main: sh: can't create /etc/hosts: Permission denied\n
  log main: CapEff:\t0000000000000000\n
container-overrides-the-user: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: uid=2000 gid=3000 groups=3000,4000,5000\n
group-without-a-user: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 0\n
  log main: 3000\n
non-root-with-a-root-image: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=CreateContainerConfigError message=container has runAsNonRoot and image will run as root (pod: "case_NAMESPACE(UID)", container: main)
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: container has runAsNonRoot and image will run as root (pod: "case_NAMESPACE(UID)", container: main)
  log main: 400 container "main" in pod "case" is waiting to start: CreateContainerConfigError\n
non-root-with-user-zero: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=CreateContainerConfigError message=container's runAsUser breaks non-root policy (pod: "case_NAMESPACE(UID)", container: main)
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: container's runAsUser breaks non-root policy (pod: "case_NAMESPACE(UID)", container: main)
  log main: 400 container "main" in pod "case" is waiting to start: CreateContainerConfigError\n
restricted: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: Umask:\t0022\n
  log main: Uid:\t1000\t1000\t1000\t1000\n
  log main: Gid:\t0\t0\t0\t0\n
  log main: CapInh:\t0000000000000000\n
  log main: CapPrm:\t0000000000000000\n
  log main: CapEff:\t0000000000000000\n
  log main: CapBnd:\t0000000000000400\n
  log main: CapAmb:\t0000000000000000\n
  log main: NoNewPrivs:\t1\n
  log main: Seccomp:\t2\n
  log main: /\n
added-capabilities: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: Umask:\t0022\n
  log main: Uid:\t0\t0\t0\t0\n
  log main: Gid:\t0\t0\t0\t0\n
  log main: CapInh:\t0000000000000000\n
  log main: CapPrm:\t00000000a80475fa\n
  log main: CapEff:\t00000000a80475fa\n
  log main: CapBnd:\t00000000a80475fa\n
  log main: CapAmb:\t0000000000000000\n
  log main: NoNewPrivs:\t0\n
  log main: Seccomp:\t0\n
  log main: /root\n
root-without-capabilities: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: chown: /tmp/f: Operation not permitted\n
  log main: cat: can't open '/tmp/f': Permission denied\n
  log main: 1\n
root-is-confined: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: hostname: sethostname: Operation not permitted\n
  log main: mount: permission denied (are you root?)\n
  log main: sysctl: error setting key 'net.ipv4.ip_forward': Read-only file system\n
  log main: ip: SIOCSIFFLAGS: Operation not permitted\n
  log main: 2\n
fs-group: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data 2777 0 2000\n
  log main: /data/d 2755 1000 2000\n
  log main: /data/f 644 1000 2000\n
  log main: /secret 3777 0 2000\n
  log main: /secret/a 440 0 2000\n
  log main: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt 644 0 2000\n
  log main: /var/run/secrets/kubernetes.io/serviceaccount/namespace 644 0 2000\n
  log main: /var/run/secrets/kubernetes.io/serviceaccount/token 640 1000 2000\n
  log main: one\n
unreadable-secret: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data 777 0 0\n
  log main: /data/d 755 1000 0\n
  log main: /data/f 644 1000 0\n
  log main: /secret 1777 0 0\n
  log main: /secret/a 400 0 0\n
  log main: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt 644 0 0\n
  log main: /var/run/secrets/kubernetes.io/serviceaccount/namespace 644 0 0\n
  log main: /var/run/secrets/kubernetes.io/serviceaccount/token 600 1000 0\n
  log main: cat: can't open '/secret/a': Permission denied\n
script-of-another-user: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: hi\n
working-directory-belongs-to-root: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: touch: f: Permission denied\n
low-port: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: httpd: bind: Permission denied\n
unsafe-sysctl: |
  pod: phase=Failed qosClass=BestEffort reason=SysctlForbidden startTime message=Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted
  conditions:
  event pod: Normal Scheduled
  event pod: Warning SysctlForbidden forbidden sysctl: "net.core.somaxconn" not allowlisted
missing-seccomp-profile: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=CreateContainerError message=failed to create containerd container: cannot load seccomp profile "/var/lib/kubelet/seccomp/absent.json": open /var/lib/kubelet/seccomp/absent.json: no such file or directory
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: failed to create containerd container: cannot load seccomp profile "/var/lib/kubelet/seccomp/absent.json": open /var/lib/kubelet/seccomp/absent.json: no such file or directory
  log main: 400 container "main" in pod "case" is waiting to start: CreateContainerError\n
process-of-another-user: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sh: can't kill pid 1: Operation not permitted\n
  log main: cat: can't open '/proc/1/environ': Permission denied\n
  log main: 1\n
default-low-port: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: net.ipv4.ip_unprivileged_port_start = 1024\n
unreadable-working-directory: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container init: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state init: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event init: Normal Pulled
  event init: Normal Created Created container: init
  event init: Normal Started Started container init
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data/own\n
  log main: ls: .: Permission denied\n
init-container-changes-the-owner: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container owner: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state owner: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event owner: Normal Pulled
  event owner: Normal Created Created container: owner
  event owner: Normal Started Started container owner
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: uid=1001 gid=2001 groups=2001\n
  log main: 1001:2001 700 /data/db\n
  log main: 1001:2001 644 /data/db/table\n
  log main: mkdir: can't create directory '/var/cache-app': Permission denied\n
root-init-container-in-a-non-root-pod: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [owner], Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container owner: image=busybox:1.36 ready=false restartCount=0 started=false
  state owner: waiting reason=CreateContainerConfigError message=container's runAsUser breaks non-root policy (pod: "case_NAMESPACE(UID)", container: owner)
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event owner: Normal Pulled
  event owner: Warning Failed Error: container's runAsUser breaks non-root policy (pod: "case_NAMESPACE(UID)", container: owner)
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
  log owner: 400 container "owner" in pod "case" is waiting to start: CreateContainerConfigError\n
non-root-setup-script: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: whoami: unknown uid 1000\n
  log main: home is /\n
  log main: mkdir: can't create directory '//.config/': Permission denied\n
  log main: sh: can't create /etc/hosts: Permission denied\n
  log main: chown: /tmp/pid: Operation not permitted\n
  log main: rm: can't remove '/etc/passwd': Permission denied\n
init-container-leaves-a-root-file: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container seed: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state seed: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event seed: Normal Pulled
  event seed: Normal Created Created container: seed
  event seed: Normal Started Started container seed
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: first\n
  log main: sh: can't create /data/app.log: Permission denied\n
  log main: chmod: /data/app.log: Operation not permitted\n
  log main: old.log\n
supplemental-groups-and-umask: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 3000 2000 4000\n
  log main: chgrp: /tmp/b: Operation not permitted\n
  log main: drwxr-s--- 1000 2000 /data/out\n
  log main: -rw-r----- 1000 2000 /data/out/a\n
  log main: -rw-r----- 1000 4000 /tmp/b\n
capability-with-a-prefix: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: CapEff:\t0000000000000000\n
  log main: chown: /tmp/file: Operation not permitted\n
