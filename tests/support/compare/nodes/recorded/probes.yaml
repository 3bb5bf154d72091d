# Written by `make compare NAME=nodes OPTIONS=--record`.
readiness-command-fails: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory
  log main: up\n
readiness-command-is-missing: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: failed to start exec "ID": OCI runtime exec failed: exec failed: unable to start container process: exec: "nosuch": executable file not found in $PATH: unknown
  log main: up\n
readiness-script-with-crlf: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: exec /files/check: no such file or directory
  log main: up\n
readiness-command-times-out: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: command timed out: "sleep 60" timed out after 8s
  log main: up\n
readiness-command-has-variables: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: a a\n/tmp
  log main: up\n
readiness-http: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
readiness-wrong-path: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: HTTP probe failed with statuscode: 404
readiness-wrong-port: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: Get "http://IP:80/ready?a=b": dial tcp IP:80: connect: connection refused
readiness-wrong-port-name: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe errored and resulted in unknown state: strconv.Atoi: parsing "web": invalid syntax
readiness-wrong-scheme: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/nginx:1.27 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: Get "https://IP:80/": http: server gave HTTP response to HTTPS client
readiness-no-response: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: Get "http://IP:8080/": context deadline exceeded (Client.Timeout exceeded while awaiting headers)
readiness-server-on-loopback: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: dial tcp IP:8080: connect: connection refused
readiness-grpc-refused: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: timeout: failed to connect service "IP:9000" within 3s: context deadline exceeded
  log main: up\n
readiness-is-lost: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: mkdir: can't create directory '/tmp/once': File exists
  log main: up\n
readiness-gate: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ReadinessGatesNotReady message=corresponding condition of pod readiness gate "example.com/open" does not exist., ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: up\n
liveness-without-restart: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe failed: dial tcp IP:81: connect: connection refused
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: term\n
liveness-grace-period-needs-a-restart: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe failed: dial tcp IP:81: connect: connection refused
  event main: Normal Killing Stopping container main
liveness-restarts: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=1 started=true
  state main: running
  lastState main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe failed: dial tcp IP:81: connect: connection refused
  event main: Normal Killing Container main failed liveness probe, will be restarted
  log main (previous): term\n
liveness-restarts-on-failure: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=1 started=true
  state main: running
  lastState main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe failed: dial tcp IP:81: connect: connection refused
  event main: Normal Killing Container main failed liveness probe, will be restarted
  log main (previous): term\n
liveness-command-is-missing: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: failed to start exec "ID": OCI runtime exec failed: exec failed: unable to start container process: exec: "/bin/check": stat /bin/check: no such file or directory: unknown
  event main: Warning Unhealthy Liveness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: failed to start exec "ID": OCI runtime exec failed: exec failed: unable to start container process: exec: "/bin/check": stat /bin/check: no such file or directory: unknown
  log main: up\n
startup-fails: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Startup probe failed:
  event main: Normal Killing Stopping container main
  log main: up\n
  log main: term\n
startup-holds-back-liveness: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Startup probe failed: dial tcp IP:81: connect: connection refused
  log main: up\n
sidecar-startup-holds-back-the-pod: |
  pod: hostIP phase=Pending podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=False reason=ContainersNotInitialized message=containers with incomplete status: [sidecar], Ready=False reason=ContainersNotReady message=containers with unready status: [sidecar main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [sidecar main], PodScheduled=True
  container sidecar: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state sidecar: running
  container main: image=busybox:1.36 ready=false restartCount=0 started=false
  state main: waiting reason=PodInitializing
  event pod: Normal Scheduled
  event sidecar: Normal Pulled
  event sidecar: Normal Created Created container: sidecar
  event sidecar: Normal Started Started container sidecar
  event sidecar: Warning Unhealthy Startup probe failed: dial tcp IP:81: connect: connection refused
  log main: 400 container "main" in pod "case" is waiting to start: PodInitializing\n
  log sidecar: up\n
sidecar-is-not-ready: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [sidecar], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [sidecar], PodScheduled=True
  container sidecar: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state sidecar: running
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event sidecar: Normal Pulled
  event sidecar: Normal Created Created container: sidecar
  event sidecar: Normal Started Started container sidecar
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event sidecar: Warning Unhealthy Readiness probe failed: dial tcp IP:81: connect: connection refused
  log main: up\n
  log sidecar: up\n
liveness-beside-another-container: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  container other: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state other: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event other: Normal Pulled
  event other: Normal Created Created container: other
  event other: Normal Started Started container other
  event main: Warning Unhealthy Liveness probe failed: dial tcp IP:81: connect: connection refused
  event main: Normal Killing Container main failed liveness probe
  log main: up\n
  log main: term\n
  log other: up\n
sidecar-liveness-restarts: |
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
  event sidecar: Warning Unhealthy Liveness probe failed: dial tcp IP:81: connect: connection refused
  event sidecar: Normal Killing Init container sidecar failed liveness probe
  log main: up\n
  log sidecar (previous): term\n
startup-succeeds-late: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Startup probe failed:
  log main: up\n
ready-pod-is-deleted: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
two-readiness-gates: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ReadinessGatesNotReady message=corresponding condition of pod readiness gate "example.com/a" does not exist., corresponding condition of pod readiness gate "example.com/b" does not exist., ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: up\n
health-file-is-removed: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=137 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory
  event main: Normal Killing Stopping container main
  log main: healthy\n
  log main: broken\n
readiness-pipe-without-a-shell: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: ok\ncat: can't open '|': No such file or directory\ncat: can't open 'grep': No such file or directory\ncat: can't open 'ok': No such file or directory
readiness-host-is-localhost: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: Get "http://127.0.0.1:8080/": dial tcp 127.0.0.1:8080: connect: connection refused
readiness-path-is-a-directory: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
readiness-script-calls-curl: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Readiness probe failed: sh: curl: not found
liveness-uses-the-service-port: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Liveness probe failed: dial tcp IP:80: connect: connection refused
  event main: Normal Killing Stopping container main
  log main: stopping\n
readiness-checks-another-container: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=true
  state main: running
  container web: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state web: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event web: Normal Pulled
  event web: Normal Created Created container: web
  event web: Normal Started Started container web
  event main: Warning Unhealthy Readiness probe failed:
startup-server-has-no-index: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ContainersNotReady message=containers with unready status: [main], ContainersReady=False reason=ContainersNotReady message=containers with unready status: [main], PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Warning Unhealthy Startup probe failed: HTTP probe failed with statuscode: 404
