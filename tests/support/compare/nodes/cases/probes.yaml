# The delays and timeouts are long, so that a slow node has the same outcome.
readiness-command-fails:
  script: &idle trap 'echo term; exit 0' TERM; echo up; sleep 999 & wait
  container: {readinessProbe: {<<: &slow {initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 30}, exec: {command: [cat, /tmp/ready]}}}
  steps: &unhealthy [{event: Unhealthy, running: main}]
readiness-command-is-missing: {script: *idle, container: {readinessProbe: {<<: *slow, exec: {command: [nosuch]}}}, steps: *unhealthy}
readiness-script-with-crlf:
  files: {check: "#!/bin/sh\r\n"}
  script: *idle
  container: {readinessProbe: {<<: *slow, exec: {command: [/files/check]}}}
  steps: *unhealthy
readiness-command-times-out: {script: *idle, container: {readinessProbe: {<<: *slow, timeoutSeconds: 8, exec: {command: [sleep, "60"]}}}, steps: *unhealthy}
readiness-command-has-variables:
  script: *idle
  container: {workingDir: /tmp, env: [{name: A, value: a}], readinessProbe: {<<: *slow, exec: {command: [sh, -c, "echo $A '$(A)'; pwd; exit 2"]}}}
  steps: *unhealthy
readiness-http:
  script: &server mkdir -p /www/dir; echo ok > /www/index.html; echo ok > /www/dir/index.html; exec httpd -f -p 8080 -h /www
  container: {ports: [{name: web, containerPort: 8080}], readinessProbe: {<<: *slow, httpGet: {port: web, path: /dir}}}
  steps: [ready: true]
readiness-wrong-path: {script: *server, container: {readinessProbe: {<<: *slow, httpGet: {port: 8080, path: /healthz}}}, steps: *unhealthy}
readiness-wrong-port: {script: *server, container: {readinessProbe: {<<: *slow, httpGet: {port: 80, path: "ready?a=b"}}}, steps: *unhealthy}
readiness-wrong-port-name: {script: *server, container: {readinessProbe: {<<: *slow, httpGet: {port: web}}}, steps: *unhealthy}
readiness-wrong-scheme:
  script: exec nginx -g 'daemon off;' > /dev/null 2>&1
  container: {image: "nginx:1.27", readinessProbe: {<<: *slow, httpGet: {port: 80, scheme: HTTPS}}}
  steps: *unhealthy
readiness-no-response:
  script: httpd -f -p 8080 & sleep 3; kill -STOP $!; sleep 999
  container: {readinessProbe: {<<: *slow, timeoutSeconds: 3, httpGet: {port: 8080}}}
  steps: *unhealthy
readiness-server-on-loopback: {script: "httpd -f -p 127.0.0.1:8080", container: {readinessProbe: {<<: *slow, tcpSocket: {port: 8080}}}, steps: *unhealthy}
readiness-grpc-refused: {script: *idle, container: {readinessProbe: {<<: *slow, timeoutSeconds: 3, grpc: {port: 9000}}}, steps: *unhealthy}
readiness-is-lost:
  script: *idle
  container: {readinessProbe: {<<: *slow, failureThreshold: 2, exec: {command: [mkdir, /tmp/once]}}}
  steps: [ready: true, ready: false]
readiness-gate: {script: *idle, spec: {readinessGates: [conditionType: example.com/open]}, steps: [log: up]}
liveness-without-restart: {script: *idle, container: {livenessProbe: &closed {<<: *slow, failureThreshold: 1, tcpSocket: {port: 81}}}}
liveness-grace-period-needs-a-restart:
  script: trap 'sleep 10; exit 0' TERM; sleep 999 & wait
  container: {livenessProbe: {<<: *closed, terminationGracePeriodSeconds: 2}}
  spec: {terminationGracePeriodSeconds: 900}
liveness-restarts:
  script: &second-time test -e /data/once && exec httpd -f -p 81; touch /data/once; trap 'echo term; exit 0' TERM; sleep 999 & wait
  container: &restarted {livenessProbe: *closed, volumeMounts: [{name: data, mountPath: /data}]}
  spec: {restartPolicy: Always, volumes: [name: data]}
  steps: [{restarts: 1, ready: true}]
liveness-restarts-on-failure:
  script: *second-time
  container: *restarted
  spec: {restartPolicy: OnFailure, volumes: [name: data]}
  steps: [{restarts: 1, ready: true}]
liveness-command-is-missing:
  script: *idle
  container: {livenessProbe: {<<: *slow, failureThreshold: 1, exec: {command: [/bin/check]}}}
  steps: [event: Unhealthy, sleep: 15]
startup-fails: {script: *idle, container: {startupProbe: {<<: *slow, failureThreshold: 1, exec: {command: ["false"]}}}}
startup-holds-back-liveness: {script: *idle, container: {startupProbe: {<<: *closed, failureThreshold: 99}, livenessProbe: *closed}, steps: *unhealthy}
sidecar-startup-holds-back-the-pod:
  spec: {initContainers: [{name: sidecar, restartPolicy: Always, script: *idle, startupProbe: {<<: *closed, failureThreshold: 99}}]}
  steps: [event: Unhealthy]
sidecar-is-not-ready:
  script: *idle
  spec: {initContainers: [{name: sidecar, restartPolicy: Always, script: *idle, readinessProbe: *closed}]}
  steps: *unhealthy
liveness-beside-another-container: {script: *idle, container: {livenessProbe: *closed}, spec: {containers: [{name: other, script: *idle}]}, steps: [log: term, sleep: 10]}
sidecar-liveness-restarts:
  script: *idle
  spec: {volumes: [name: data], initContainers: [{<<: *restarted, name: sidecar, restartPolicy: Always, script: *second-time}]}
  steps: [{restarts: 1, ready: true}]
startup-succeeds-late:
  script: *idle
  container: {startupProbe: {<<: *slow, exec: {command: [sh, -c, "! mkdir /tmp/once"]}}}
  steps: [ready: true]
ready-pod-is-deleted:
  script: *server
  container: {readinessProbe: {<<: *slow, tcpSocket: {port: 8080}}}
  spec: {terminationGracePeriodSeconds: 60}
  steps: [ready: true, delete: {}, sleep: 20]
two-readiness-gates: {script: *idle, spec: {readinessGates: [conditionType: example.com/a, conditionType: example.com/b]}, steps: [log: up]}
health-file-is-removed:
  script: touch /tmp/healthy; echo healthy; sleep 20; rm -f /tmp/healthy; echo broken; sleep 600
  container: {livenessProbe: {exec: {command: [cat, /tmp/healthy]}, initialDelaySeconds: 5, periodSeconds: 10, timeoutSeconds: 20, failureThreshold: 1}}
  spec: {terminationGracePeriodSeconds: 2}
readiness-pipe-without-a-shell:
  script: echo ok > /tmp/status; sleep 3600
  container: {readinessProbe: {exec: {command: [cat, /tmp/status, "|", grep, ok]}, initialDelaySeconds: 5, timeoutSeconds: 20}}
  steps: [event: Unhealthy]
readiness-host-is-localhost:
  script: echo ok > /tmp/index.html; httpd -f -p 8080 -h /tmp
  container: {readinessProbe: {httpGet: {host: 127.0.0.1, port: 8080, path: /}, initialDelaySeconds: 5, timeoutSeconds: 10}}
  steps: [event: Unhealthy]
readiness-path-is-a-directory:
  script: mkdir -p /www/health; echo ok > /www/health/index.html; exec httpd -f -p 8080 -h /www
  container: {readinessProbe: {httpGet: {port: 8080, path: health}, initialDelaySeconds: 10, timeoutSeconds: 10}}
  steps: [running: main, sleep: 30]
readiness-script-calls-curl:
  script: httpd -f -p 8080 -h /tmp
  container: {readinessProbe: {exec: {command: [sh, -c, "curl -f http://localhost:8080/health || exit 1"]}, timeoutSeconds: 20}}
  steps: [event: Unhealthy]
liveness-uses-the-service-port:
  script: trap 'echo stopping; exit 0' TERM; httpd -f -p 8080 -h /tmp & wait
  container: {ports: [containerPort: 8080], livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 10, periodSeconds: 3, timeoutSeconds: 10}}
readiness-checks-another-container:
  script: sleep 3600
  container: {readinessProbe: {exec: {command: [pidof, httpd]}, timeoutSeconds: 20, initialDelaySeconds: 15}}
  spec: {containers: [{name: web, script: httpd -f -p 8080 -h /tmp}]}
  steps: [running: web, event: Unhealthy]
startup-server-has-no-index:
  script: mkdir /www; echo ok > /www/index.htm; exec httpd -f -p 8080 -h /www
  container: {ports: [{name: http, containerPort: 8080}], startupProbe: {httpGet: {port: http}, initialDelaySeconds: 10, periodSeconds: 3, failureThreshold: 100, timeoutSeconds: 10}}
  steps: [event: Unhealthy]
