# Written by `make compare NAME=nodes OPTIONS=--record`.
exit-zero: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: hi\n
exit-code-wraps: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=44 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: failing\n
default-command: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
args-only: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: no newline
missing-command: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
missing-path: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/app/run": stat /app/run: no such file or directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/app/run": stat /app/run: no such file or directory: unknown
command-with-spaces: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "echo hi": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "echo hi": executable file not found in $PATH: unknown
command-is-a-directory: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/tmp": permission denied: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/tmp": permission denied: unknown
command-not-executable: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/etc/passwd": permission denied: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/etc/passwd": permission denied: unknown
command-below-a-file: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/etc/passwd/run": stat /etc/passwd/run: not a directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/etc/passwd/run": stat /etc/passwd/run: not a directory: unknown
empty-command: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "": executable file not found in $PATH: unknown
path-without-the-command: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "ls": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "ls": executable file not found in $PATH: unknown
shell-without-c: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sh: can't open 'echo hi': No such file or directory\n
shell-syntax-error: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sh: syntax error: unterminated quoted string\n
shell-failures: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: sh: nosuch: not found\n
  log main: 127\n
  log main: sh: /etc/passwd: Permission denied\n
  log main: 126\n
  log main: sh: /tmp: Permission denied\n
  log main: 126\n
  log main: sh: /files/crlf.sh: not found\n
  log main: 127\n
  log main: plain\n
  log main: 0\n
  log main: sh: cd: line 2: can't cd to /nowhere: No such file or directory\n
  log main: 2\n
  log main: sleep: invalid number 'soon'\n
  log main: 1\n
  log main: sh: UNSET: parameter not set\n
script-with-crlf: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: exec /files/run: no such file or directory\n
script-without-shebang: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: exec /files/run: exec format error\n
script-without-interpreter: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: exec ./run: no such file or directory\n
script-with-unusable-interpreter: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: exec /files/run: permission denied\n
script-with-arguments: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /files/run 2 b c 1\n
working-directory-is-created: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /new/dir\n
  log main: 755 0 0\n
working-directory-is-a-file: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: mkdir /etc/passwd: not a directory: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: mkdir /etc/passwd: not a directory: unknown
working-directory-is-relative: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: Cwd must be an absolute path: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: Cwd must be an absolute path: unknown
variable-references: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: a$(B) ba$(B) $(A) $(MISSING) $A case\n
variables-from-objects: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: HOME=/root\n
  log main: HOSTNAME=case\n
  log main: X_a=own\n
  log main: X_b=secret\n
  log main: X_c.d-e=odd\n
variable-from-a-missing-key: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=CreateContainerConfigError message=couldn't find key a in Secret NAMESPACE/secret
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: couldn't find key a in Secret NAMESPACE/secret
  log main: 400 container "main" in pod "case" is waiting to start: CreateContainerConfigError\n
variables-arrive-late: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: configmap "late" not found
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: late\n
variable-with-a-null-byte: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: environment variable value can't contain null(\\x00): "A=a\\x00b": unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: environment variable value can't contain null(\\x00): "A=a\\x00b": unknown
terminal: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /dev/pts/0\n
  log main: xterm\n
  log main: yes\n
open-input: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
invalid-image-name: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=BusyBox ready=false restartCount=0 started=false
  state main: waiting reason=InvalidImageName message=Failed to apply default image tag "BusyBox": couldn't parse image name "BusyBox": invalid reference format: repository name (library/BusyBox) must be lowercase
  event pod: Normal Scheduled
  event main: Warning InspectFailed Failed to apply default image tag "BusyBox": couldn't parse image name "BusyBox": invalid reference format: repository name (library/BusyBox) must be lowercase
  event main: Warning Failed Error: InvalidImageName
  log main: 400 container "main" in pod "case" is waiting to start: InvalidImageName\n
image-is-never-pulled: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.35 ready=false restartCount=0 started=false
  state main: waiting reason=ErrImageNeverPull message=Container image "busybox:1.35" is not present with pull policy of Never
  event pod: Normal Scheduled
  event main: Warning ErrImageNeverPull Container image "busybox:1.35" is not present with pull policy of Never
  event main: Warning Failed Error: ErrImageNeverPull
  log main: 400 container "main" in pod "case" is waiting to start: ErrImageNeverPull\n
image-cannot-be-pulled: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=registry.invalid/app:1 ready=false restartCount=0 started=false
  state main: waiting reason=ImagePullBackOff message=Back-off pulling image "registry.invalid/app:1": ErrImagePull: failed to pull and unpack image "registry.invalid/app:1": failed to resolve reference "registry.invalid/app:1": failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on [::1]:53: read udp [::1]:38840->[::1]:53: read: connection refused
  event pod: Normal Scheduled
  event main: Normal Pulling Pulling image "registry.invalid/app:1"
  event main: Warning Failed Failed to pull image "registry.invalid/app:1": failed to pull and unpack image "registry.invalid/app:1": failed to resolve reference "registry.invalid/app:1": failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on [::1]:53: read udp [::1]:38840->[::1]:53: read: connection refused
  event main: Warning Failed Error: ErrImagePull
  event main: Normal BackOff Back-off pulling image "registry.invalid/app:1"
  event main: Warning Failed Error: ImagePullBackOff
  event main: Warning Failed Failed to pull image "registry.invalid/app:1": failed to pull and unpack image "registry.invalid/app:1": failed to resolve reference "registry.invalid/app:1": failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on [::1]:53: read udp [::1]:59962->[::1]:53: read: connection refused
  log main: 400 container "main" in pod "case" is waiting to start: trying and failing to pull image\n
crash-loop: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=some started=false
  state main: waiting reason=CrashLoopBackOff message=back-off DELAY restarting failed container=main pod=case_NAMESPACE(UID)
  lastState main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning BackOff Back-off restarting failed container main in pod case_NAMESPACE(UID)
  log main: crash\n
start-error-loop: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=some started=false
  state main: waiting reason=CrashLoopBackOff message=back-off DELAY restarting failed container=main pod=case_NAMESPACE(UID)
  lastState main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  event main: Warning BackOff Back-off restarting failed container main in pod case_NAMESPACE(UID)
restart-on-failure: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=1 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: /data:\n
  log main: once\n
  log main: \n
  log main: /tmp:\n
init-containers-in-order: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container one: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state one: terminated containerID exitCode=0 reason=Completed
  container two: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state two: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event one: Normal Pulled
  event one: Normal Created Created container: one
  event one: Normal Started Started container one
  event two: Normal Pulled
  event two: Normal Created Created container: two
  event two: Normal Started Started container two
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: main\n
  log one: 1\n
  log two: 2\n
init-container-fails: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [one two], Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container one: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state one: terminated containerID exitCode=4 reason=Error
  container two: image=busybox:1.36 ready=false restartCount=0 started=false
  state two: waiting reason=PodInitializing
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event one: Normal Pulled
  event one: Normal Created Created container: one
  event one: Normal Started Started container one
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
  log two: 400 container "two" in pod "case" is waiting to start: PodInitializing\n
init-container-loops: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [one], Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container one: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=some started=false
  state one: waiting reason=CrashLoopBackOff message=back-off DELAY restarting failed container=one pod=case_NAMESPACE(UID)
  lastState one: terminated containerID exitCode=4 reason=Error
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event one: Normal Pulled
  event one: Normal Created Created container: one
  event one: Normal Started Started container one
  event one: Warning BackOff Back-off restarting failed container one in pod case_NAMESPACE(UID)
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
init-container-hangs: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [one], Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container one: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state one: running
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event one: Normal Pulled
  event one: Normal Created Created container: one
  event one: Normal Started Started container one
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
one-of-two-fails: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [other], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [other], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  container other: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state other: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event other: Normal Pulled
  event other: Normal Created Created container: other
  event other: Normal Started Started container other
  log other: over\n
ephemeral-container: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  container debug: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0
  state debug: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event debug: Normal Pulled
  event debug: Normal Created Created container: debug
  event debug: Normal Started Started container debug
  log debug: sleep\n
script-with-env: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: exec /files/run: no such file or directory\n
shell-reads-crlf: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: a\n
  log main: /files/run: line 2: \r: not found\n
  log main: /files/run: cd: line 3: can't cd to /tmp\r: No such file or directory\n
  log main: /files/run: set: line 4: illegal option -\n
flag-as-a-command: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "--port=80": executable file not found in $PATH: unknown
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "--port=80": executable file not found in $PATH: unknown
process-files: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 15\n
  log main: sh\n
  log main:  0 0 4294967295\n
  log main: 0022\n
  log main: core fd full mqueue null ptmx pts random shm stderr stdin stdout termination-log tty urandom zero\n
  log main: eth0\n
  log main: lo\n
pod-fields-in-variables: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: b IP default\n
  log main: IP\n
  log main: search NAMESPACE.svc.cluster.local svc.cluster.local cluster.local\n
  log main: nameserver IP\n
  log main: options ndots:5\n
init-container-cannot-start: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [one], Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container one: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state one: terminated containerID exitCode=128 reason=StartError message=failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event one: Normal Pulled
  event one: Normal Created Created container: one
  event one: Warning Failed Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
init-container-retries: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container one: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=1 started=false
  state one: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event one: Normal Pulled
  event one: Normal Created Created container: one
  event one: Normal Started Started container one
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log one: mkdir: can't create directory '/data/once': File exists\n
sidecar-restarts: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container sidecar: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=1 started=true
  state sidecar: running
  lastState sidecar: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event sidecar: Normal Pulled
  event sidecar: Normal Created Created container: sidecar
  event sidecar: Normal Started Started container sidecar
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log sidecar: mkdir: can't create directory '/data/once': File exists\n
one-of-two-is-refused: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=CreateContainerConfigError message=secret "absent" not found
  container other: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state other: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Warning Failed Error: secret "absent" not found
  event other: Normal Pulled
  event other: Normal Created Created container: other
  event other: Normal Started Started container other
  log main: 400 container "main" in pod "case" is waiting to start: CreateContainerConfigError\n
missing-pull-secret: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event pod: Warning FailedToRetrieveImagePullSecret Unable to retrieve some image pull secrets (absent); attempting to pull the image may not succeed.
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
missing-service-account: |
  error: create: 403 pods "case" is forbidden: error looking up service account NAMESPACE/absent: serviceaccount "absent" not found
script-split-into-arguments: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: \n
bash-loop-in-sh: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: round {1..3}\n
  log main: sh: [0: not found\n
  log main: sh: count: not found\n
  log main: count is \n
  log main: BusyBox v1.35.0 (Debian 1:1.35.0-4+deb12u1+b1) multi-call binary.\n
  log main: \n
  log main: Usage: sleep [N]...\n
  log main: \n
  log main: Pause for a time equal to the total of the args given, where each arg can\n
  log main: have an optional suffix of (s)econds, (m)inutes, (h)ours, or (d)ays\n
strict-script-misses-a-variable: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: Starting in development mode\n
  log main: /files/start.sh: line 5: DB_HOST: parameter not set\n
secret-encoded-with-a-newline: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=3 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: 7\n
  log main: wrong password [secret\n
  log main: ]\n
folded-script-joins-its-lines: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: starting sleep 3600 echo done\n
redirection-without-a-shell: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: $GREETING hello world > /tmp/out && sleep 3600\n
environment-file-in-one-key: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: level debug\n
  log main: sh: PORT: PORT must be set\n
batch-script-with-an-empty-number: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: total: 7\n
  log main: sh: bad number\n
  log main: sh: divide by zero\n
