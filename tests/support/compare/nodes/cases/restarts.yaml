# Timelines up to the fifth restart.
# Most probes kill on each tick of a long period, so that a slow node has the same outcome.
crash-at-once: &crash
  timeline: true
  script: exit 1
  spec: &always {restartPolicy: Always}
  steps: [restarts: 2, restarts: 4, restarts: 5]
crash-after-a-while: {<<: *crash, script: sleep 15; exit 1}
crash-on-failure: {<<: *crash, script: sleep 5; exit 1, spec: &on-failure {restartPolicy: OnFailure}}
crash-of-a-sidecar:
  <<: *crash
  script: &idle trap 'exit 0' TERM; sleep 9999 & wait
  spec: {<<: *always, initContainers: [&sidecar {name: sidecar, restartPolicy: Always, script: sleep 15; exit 1}]}
crash-of-an-init-container: {<<: *crash, spec: {<<: *always, initContainers: [{name: init, script: sleep 5; exit 1}]}}
crash-after-ten-quiet-minutes:
  <<: *crash
  script: echo >> /data/runs; test $(wc -l < /data/runs) = 4 && sleep 610; sleep 5; exit 1
  container: {volumeMounts: [{name: data, mountPath: /data}]}
  spec: {<<: *always, volumes: [name: data]}
  steps: [restarts: 3, sleep: 600, restarts: 5]
out-of-memory:
  <<: *crash
  script: sleep 5; exec dd if=/dev/zero of=/dev/null bs=64M count=1
  container: {resources: {limits: {memory: 24Mi}}}
post-start-fails: &killed {<<: *crash, script: *idle, container: {lifecycle: {postStart: {exec: {command: ["false"]}}}}}
liveness-tcp: {<<: *crash, script: "", container: {image: "nginx:1.27", livenessProbe: {tcpSocket: {port: 81}}}}
liveness-tcp-every-tick:
  <<: *killed
  container: {livenessProbe: &closed {<<: &tick {initialDelaySeconds: 1, periodSeconds: 30, failureThreshold: 1, timeoutSeconds: 25}, tcpSocket: {port: 81}}}
liveness-http:
  <<: *crash
  script: &server trap 'exit 0' TERM; httpd -p 8080; sleep 9999 & wait
  container: {livenessProbe: &missing {<<: *tick, httpGet: {port: 8080, path: /healthz}}}
liveness-exec: {<<: *killed, container: {livenessProbe: &fails {<<: *tick, exec: {command: ["false"]}}}}
liveness-grpc: {<<: *killed, container: {livenessProbe: &refused {<<: *tick, timeoutSeconds: 1, grpc: {port: 9000}}}}
liveness-short-life: {<<: *killed, container: {livenessProbe: {<<: *closed, periodSeconds: 15}}}
liveness-long-life: {<<: *killed, container: {livenessProbe: {<<: *closed, periodSeconds: 60}}}
liveness-ignores-sigterm: {<<: *crash, script: exec sleep 9999, container: {livenessProbe: {<<: *closed, periodSeconds: 60}}}
liveness-on-failure: {<<: *killed, container: {livenessProbe: *closed}, spec: *on-failure, steps: [finished: true]}
liveness-on-failure-with-an-error:
  <<: *crash
  script: trap 'exit 1' TERM; sleep 9999 & wait
  container: {livenessProbe: *closed}
  spec: *on-failure
liveness-of-a-sidecar:
  <<: *crash
  script: *idle
  spec: {<<: *always, initContainers: [{<<: *sidecar, script: *idle, livenessProbe: *closed}]}
startup-tcp: {<<: *killed, container: {startupProbe: *closed}}
startup-http: {<<: *crash, script: *server, container: {startupProbe: *missing}}
startup-exec: {<<: *killed, container: {startupProbe: *fails}}
startup-grpc: {<<: *killed, container: {startupProbe: *refused}}
startup-of-a-sidecar: {<<: *crash, spec: {<<: *always, initContainers: [{<<: *sidecar, script: *idle, startupProbe: *closed}]}}
readiness-never-restarts: {<<: *killed, container: {readinessProbe: *closed}, steps: [running: main, sleep: 120]}
new-image-while-running:
  <<: *crash
  script: test -e /etc/nginx && sleep 5 && exit 1; trap 'exit 0' TERM; sleep 9999 & wait
  steps: [running: main, sleep: 10, &new-image {patch: {kind: Pod, metadata: {name: case}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}}, restarts: 3]
new-image-in-back-off: {<<: *crash, script: sleep 5; exit 1, steps: [restarts: 3, sleep: 15, *new-image, restarts: 6]}
resize-in-back-off:
  <<: *crash
  script: sleep 5; exit 1
  container: {resources: {limits: {memory: 32Mi}}}
  steps: [restarts: 3, sleep: 15, &resize {resize: {limits: {memory: 48Mi}}}, restarts: 6]
resize-needs-a-restart:
  <<: *crash
  script: *idle
  container: {resources: {limits: {memory: 32Mi}}, resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}
  steps: [running: main, sleep: 10, *resize, restarts: 1]
