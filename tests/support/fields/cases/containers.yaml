process:
  container:
    name: !either [c, d]
    image: !either ["alpine:3.20", "busybox:1.36"]
    command: !either [[sh, -c], [echo]]
    args: !optional ["pwd; tty; ls /etc/alpine-release; sleep 99"]
    workingDir: !optional /tmp
    stdin: true
    tty: !optional true
  steps: [logs x, exec x echo found]
  expect: ^/tmp\s+/dev/pts/0\s+/etc/alpine-release\s+found
terminal without input:
  container: {command: [cat], tty: !optional true}
  pod: {restartPolicy: Never}
  steps: [wait 5, get Pod status.phase]
  expect: Running
standard input:
  container: {command: [cat], stdin: !optional true, stdinOnce: !optional true}
  pod: {restartPolicy: Never}
  steps: [attach x hello, wait 1, logs x, get Pod status.phase]
  expect: hello\nSucceeded
pull policy:
  container: {imagePullPolicy: !optional Never, image: "alpine:3.20"}
  alone: true
  steps: [get Pod status.containerStatuses.state.waiting.reason]
  expect: ErrImageNeverPull
pull secret:
  given:
    login:
      kind: Secret
      object:
        type: kubernetes.io/dockerconfigjson
        stringData: {.dockerconfigjson: '{"auths": {"private.example.com": {"username": "a", "password": "b"}}}'}
  container: {image: private.example.com/shop}
  pod: {imagePullSecrets: [{name: !either [login, other]}]}
  steps: [get Pod status.phase]
  expect: Running
termination message:
  container: {command: [sh, -c, echo bye > /tmp/last], terminationMessagePath: !optional /tmp/last}
  pod: {restartPolicy: !optional Never}
  steps: [get Pod status.phase status.containerStatuses.state.terminated.message]
  expect: Succeeded:bye
termination message from the log:
  container: {command: [sh, -c, echo bye; exit 1], terminationMessagePolicy: !optional FallbackToLogsOnError}
  pod: {restartPolicy: Never}
  steps: [get Pod status.containerStatuses.state.terminated.message]
  expect: bye
own restart policy:
  container: {command: ["false"], restartPolicy: !optional Never}
  steps: [get Pod status.phase]
  expect: Failed
own restart policy of an init container:
  pod: {initContainers: [{name: i, image: "busybox:1.36", command: ["false"], restartPolicy: !optional Never}]}
  steps: [get Pod status.phase]
  expect: Failed
restart rules:
  container:
    command: [sh, -c, exit 42]
    restartPolicy: Never
    restartPolicyRules: [{action: Restart, exitCodes: {operator: !either [In, NotIn], values: !either [[42], [1]]}}]
  steps: [get Pod status.containerStatuses.restartCount]
  expect: ^1$
sidecar:
  pod: {initContainers: [{name: i, image: "nginx:1.27", restartPolicy: !optional Always}]}
  steps: [get Pod status.phase]
  expect: Running
ephemeral container:
  pod: {ephemeralContainers: [{name: e, image: "busybox:1.36", command: [ps], targetContainerName: !optional c}]}
  steps: [logs x]
  expect: sleep infinity
variables from keys:
  given: &sources
    map: {kind: ConfigMap, object: {data: {a: one, b: two}}}
    secret: {kind: Secret, object: {stringData: {c: three, d: four}}}
  container:
    env:
    - {name: !either [A, Z], value: !optional plain}
    - {name: B, valueFrom: {configMapKeyRef: {name: !either [map, none], key: !either [a, b]}}}
    - {name: C, valueFrom: {secretKeyRef: {name: !either [secret, none], key: !either [c, d]}}}
    - {name: D, valueFrom: {configMapKeyRef: {name: none, key: a, optional: !optional true}}}
    - {name: E, valueFrom: {secretKeyRef: {name: none, key: a, optional: !optional true}}}
  steps: [exec x echo $A $B $C]
  expect: ^plain one three$
variables from objects:
  given: *sources
  container:
    envFrom:
    - {prefix: !optional P_, configMapRef: {name: !either [map, none]}}
    - secretRef: {name: !either [secret, none]}
    - configMapRef: {name: none, optional: !optional true}
    - secretRef: {name: none, optional: !optional true}
  steps: [exec x echo $P_a $c]
  expect: ^one three$
variables from the Pod:
  pod: {initContainers: [{name: i, image: "busybox:1.36", resources: {limits: {cpu: 20m}, requests: {cpu: 10m}}}]}
  container:
    env:
    - {name: A, valueFrom: {fieldRef: {apiVersion: !only [v1, v2], fieldPath: !either [metadata.name, metadata.uid]}}}
    - name: B
      valueFrom:
        resourceFieldRef: {containerName: !optional i, divisor: !optional 1m, resource: !either [limits.cpu, requests.cpu]}
  steps: [exec x echo $A $B]
  expect: ^x 20$
resources:
  container: {resources: {requests: !optional {cpu: 100m}, limits: !optional {cpu: 500m}}}
  pod: {resources: !optional {limits: {memory: 64Mi}}}
  steps: [exec x cd /sys/fs/cgroup; cat cpu.max cpu.weight memory.max]
  expect: ^50000 100000\n4\n67108864$
resize policy:
  container:
    resources: {requests: {cpu: 100m}}
    resizePolicy: [{resourceName: !either [cpu, memory], restartPolicy: !either [RestartContainer, NotRequired]}]
  steps:
  - "patch Pod/x/resize spec: {containers: [{name: c, resources: {requests: {cpu: 200m}}}]}"
  - wait 3
  - get Pod status.containerStatuses.restartCount
  expect: ^1$
host port:
  alone: true
  given: {client: {}}
  pod: {nodeName: worker-1}
  container:
    image: nginx:1.27
    command: null
    ports:
    - containerPort: !either [80, 81]
      hostPort: !optional 8085
      hostIP: !either [172.18.0.2, 127.0.0.1]
      protocol: !either [TCP, UDP]
  steps: [exec client wget -qO- 172.18.0.2:8085]
  expect: Welcome to nginx
