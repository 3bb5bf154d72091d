HTTP:
  container:
    image: nginx:1.27
    command: null
    ports: [{name: !optional web, containerPort: 80}]
    readinessProbe:
      periodSeconds: 1
      httpGet:
        host: !either [null, 10.244.1.250]
        port: !either [web, 81]
        path: !optional /index.html
        scheme: !either [HTTP, HTTPS]
        httpHeaders: [{name: !either [User-Agent, Other], value: !either [mine, other]}]
  steps: [logs x]
  expect: GET /index.html .* 200 .*"mine"
TCP:
  container:
    image: nginx:1.27
    command: null
    startupProbe: {periodSeconds: 1, tcpSocket: {host: !either [null, 10.244.1.250], port: !either [80, 81]}}
  steps: [get Pod status.containerStatuses.started]
  expect: "True"
gRPC:
  container:
    image: registry.k8s.io/e2e-test-images/agnhost:2.53
    command: [/agnhost, grpc-health-checking]
    readinessProbe: {periodSeconds: 1, grpc: {port: !either [5000, 5001], service: !either ["", other]}}
  steps: [&ready get Pod status.containerStatuses.ready]
  expect: "True"
time to readiness:
  container:
    readinessProbe:
      exec: {command: !either [[sleep, "1.5"], ["false"]]}
      initialDelaySeconds: !optional 4
      periodSeconds: !optional 2
      successThreshold: !optional 3
      timeoutSeconds: !optional 2
  steps: [wait 6, *ready, wait 3, *ready]
  expect: False\nTrue
time to a restart:
  pod: {terminationGracePeriodSeconds: 30}
  container:
    livenessProbe: {exec: {command: ["false"]}, failureThreshold: !optional 1, terminationGracePeriodSeconds: !optional 3}
  steps: [wait 3, get Pod status.containerStatuses.restartCount]
  expect: ^1$
hooks that run a command or sleep:
  pod: {terminationGracePeriodSeconds: 30, os: {name: linux}}
  container:
    command: [sh, -c, "trap 'echo stopped' USR1; while true; do sleep 1; done"]
    lifecycle:
      postStart: {exec: {command: !either [[touch, /tmp/started], ["true"]]}}
      preStop: {sleep: {seconds: !either [2, 20]}}
      stopSignal: !optional SIGUSR1
  steps: [exec x ls /tmp, delete Pod/x, wait 5, logs x]
  expect: started\nstopped
HTTP hook:
  pod: {initContainers: [{name: web, image: "nginx:1.27", restartPolicy: Always}], terminationGracePeriodSeconds: 30}
  container: {lifecycle: {preStop: {httpGet: {port: 80, path: !optional /bye}}}}
  steps: [delete Pod/x, wait 1, logs x]
  expect: GET /bye
TCP hook, which fails as in Kubernetes:
  container: {lifecycle: {postStart: !optional {tcpSocket: !only [{port: 80}, null]}}}
  steps: [get Event reason]
  expect: FailedPostStartHook
