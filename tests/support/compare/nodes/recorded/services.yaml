# Written by `make compare NAME=nodes OPTIONS=--record`.
service-variables: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: MY_WEB_PORT=tcp://IP:80\n
  log main: MY_WEB_PORT_53_UDP=udp://IP:53\n
  log main: MY_WEB_PORT_53_UDP_ADDR=IP\n
  log main: MY_WEB_PORT_53_UDP_PORT=53\n
  log main: MY_WEB_PORT_53_UDP_PROTO=udp\n
  log main: MY_WEB_PORT_80_TCP=tcp://IP:80\n
  log main: MY_WEB_PORT_80_TCP_ADDR=IP\n
  log main: MY_WEB_PORT_80_TCP_PORT=80\n
  log main: MY_WEB_PORT_80_TCP_PROTO=tcp\n
  log main: MY_WEB_SERVICE_HOST=IP\n
  log main: MY_WEB_SERVICE_PORT=80\n
  log main: MY_WEB_SERVICE_PORT_DNS_UDP=53\n
  log main: MY_WEB_SERVICE_PORT_HTTP=80\n
service-links-are-off: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [8080] ready=false serving=false terminating=false
  log main: KUBERNETES_SERVICE_HOST=IP\n
  log main: KUBERNETES_SERVICE_PORT=443\n
  log main: KUBERNETES_SERVICE_PORT_HTTPS=443\n
another-pod: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [8080] ready=true serving=true terminating=false
  endpoint wrong: [80] ready=true serving=true terminating=false
  log main: server\n
  log main: wget: server returned error: HTTP/1.1 404 Not Found\n
  log main: wget: can't connect to remote host (IP): Connection refused\n
no-endpoints: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: wget: can't connect to remote host (IP): Connection refused\n
hairpin: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [8080] ready=true serving=true terminating=false
  log main: case\n
  log main: status 0\n
unready-endpoint: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ReadinessGatesNotReady message=corresponding condition of pod readiness gate "example.com/open" does not exist., ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [8080] ready=false serving=false terminating=false
  log main: wget: can't connect to remote host (IP): Connection refused\n
  log main: status 1\n
unready-endpoint-is-published: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=False reason=ReadinessGatesNotReady message=corresponding condition of pod readiness gate "example.com/open" does not exist., ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [8080] ready=true serving=false terminating=false
  log main: case\n
  log main: status 0\n
unknown-port-name: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [] ready=true serving=true terminating=false
  log main: wget: can't connect to remote host (IP): Connection refused\n
  log main: status 1\n
terminating-endpoint-still-serves: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event main: Normal Killing Stopping container main
  endpoint web: [8080] ready=false serving=true terminating=true
  log main: up\n
  log main: case\n
  log main: status 0\n
headless: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [] ready=true serving=true terminating=false one
  log main: 0\n
  log main: one.web.NAMESPACE.svc.cluster.local\n
label-is-removed: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
containers-share-ports: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container sidecar: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state sidecar: terminated containerID exitCode=137 reason=Error
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event sidecar: Normal Pulled
  event sidecar: Normal Created Created container: sidecar
  event sidecar: Normal Started Started container sidecar
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  event sidecar: Normal Killing Stopping container sidecar
  log main: sidecar\n
  log main: nc: can't connect to remote host (127.0.0.1): Connection refused\n
  log main: 1\n
  log main: httpd: bind: Address already in use\n
client-uses-the-wrong-address: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint api: [8080] ready=true serving=true terminating=false
  log main: wget: can't connect to remote host (127.0.0.1): Connection refused\n
  log main: wget: not an http or ftp url: tcp://IP:80\n
  log main: hello\n
service-is-created-after-the-pod: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint db: [5432] ready=true serving=true terminating=false
  log main: host is unset\n
init-container-waits-for-a-corrected-selector: |
  pod: hostIP phase=Succeeded podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True reason=PodCompleted, Ready=False reason=PodCompleted, ContainersReady=False reason=PodCompleted, PodScheduled=True
  container wait: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=false
  state wait: terminated containerID exitCode=0 reason=Completed
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=0 reason=Completed
  event pod: Normal Scheduled
  event wait: Normal Pulled
  event wait: Normal Created Created container: wait
  event wait: Normal Started Started container wait
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [80] ready=true serving=true terminating=false
  log main: <title>Welcome to nginx!</title>\n
  log wait: waiting\n
  log wait: reachable\n
service-of-a-loopback-server: |
  pod: hostIP phase=Running podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=True, Initialized=True, Ready=True, ContainersReady=True, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=true resources={} restartCount=0 started=true
  state main: running
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint web: [3000] ready=true serving=true terminating=false
  log main: hello\n
  log main: wget: can't connect to remote host (IP): Connection refused\n
  log main: status 1\n
service-variable-replaces-a-default: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=2 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  log main: using tcp://IP:6379 at redis://IP:6379/0\n
  log main: sh: tcp://IP:6379: bad number\n
node-port-with-two-ports: |
  pod: hostIP phase=Failed podIP qosClass=BestEffort startTime
  conditions: PodReadyToStartContainers=False, Initialized=True, Ready=False reason=PodFailed, ContainersReady=False reason=PodFailed, PodScheduled=True
  container main: containerID image=docker.io/library/busybox:1.36 imageID ready=false resources={} restartCount=0 started=false
  state main: terminated containerID exitCode=1 reason=Error
  event pod: Normal Scheduled
  event main: Normal Pulled
  event main: Normal Created Created container: main
  event main: Normal Started Started container main
  endpoint shop: [80, 9113] ready=true serving=true terminating=false
  log main: Connecting to IP:8080 (IP:8080)\n
  log main: remote file exists\n
  log main: wget: server returned error: HTTP/1.1 405 Not Allowed\n
  log main: Connecting to IP:9113 (IP:9113)\n
  log main: wget: can't connect to remote host (IP): Connection refused\n
