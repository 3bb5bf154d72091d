post-start-writes-a-file:
  script: until cat /tmp/f 2> /dev/null; do sleep 2; done; sleep 999
  container: {env: [{name: A, value: a}], lifecycle: {postStart: {exec: {command: [sh, -c, "echo lost; echo hook $A '$(A)' > /tmp/g; mv /tmp/g /tmp/f"]}}}}
  steps: [log: hook]
post-start-fails:
  script: &idle trap 'echo term; exit 0' TERM; echo up; sleep 999 & wait
  container: {lifecycle: {postStart: &failing {exec: {command: [sh, -c, sleep 2; echo broken; exit 3]}}}}
post-start-is-missing: {script: sleep 999, container: {lifecycle: {postStart: {exec: {command: [nosuch]}}}}, spec: &brief {terminationGracePeriodSeconds: 3}}
post-start-http-refused: {script: sleep 999, container: {lifecycle: {postStart: {httpGet: {port: 81}}}}, spec: *brief}
post-start-loop: {script: *idle, container: {lifecycle: {postStart: *failing}}, spec: {restartPolicy: Always}, steps: [waiting: CrashLoopBackOff]}
post-start-holds-back-the-next:
  script: *idle
  container: {lifecycle: {postStart: {exec: {command: [sleep, "60"]}}}}
  spec: {containers: [name: other]}
  steps: [event: Started]
post-start-outlives-the-container: {script: sleep 10, container: {lifecycle: {postStart: {exec: {command: [sleep, "60"]}}}}}
failed-post-start-runs-pre-stop:
  script: *idle
  container: {lifecycle: {postStart: *failing, preStop: &logging {exec: {command: [sh, -c, echo hook > /proc/1/fd/1]}}}}
pre-stop-precedes-the-signal: {script: *idle, container: {lifecycle: {preStop: *logging}}, steps: &deleted [log: up, delete: {}, finished: true]}
pre-stop-fails: {script: *idle, container: {lifecycle: {preStop: *failing}}, steps: *deleted}
pre-stop-sleeps: {script: *idle, container: {lifecycle: {preStop: {sleep: {seconds: 5}}}}, steps: *deleted}
pre-stop-outlasts-the-grace-period:
  script: trap 'echo term' TERM; echo up; while true; do sleep 999 & wait; done
  container: {lifecycle: {preStop: {exec: {command: [sleep, "99"]}}}}
  spec: {terminationGracePeriodSeconds: 10}
  steps: *deleted
pre-stop-http-not-found:
  script: httpd -p 8080 -h /tmp; trap 'exit 0' TERM; echo up; sleep 999 & wait
  container: {lifecycle: {preStop: {httpGet: {port: 8080, path: /quit}}}}
  steps: *deleted
pre-stop-http-refused: {script: *idle, container: {lifecycle: {preStop: {httpGet: {port: 81}}}}, steps: *deleted}
pre-stop-ends-the-container: {script: *idle, container: {lifecycle: {preStop: {exec: {command: [sh, -c, kill 1; sleep 20]}}}}, steps: *deleted}
pre-stop-is-skipped-on-exit: {script: echo done, container: {lifecycle: {preStop: *logging}}}
pre-stop-after-liveness:
  script: *idle
  container: {lifecycle: {preStop: *logging}, livenessProbe: {initialDelaySeconds: 10, failureThreshold: 1, tcpSocket: {port: 81}}}
post-start-writes-to-a-missing-directory:
  script: sleep 3600
  container: {lifecycle: {postStart: {exec: {command: [/bin/sh, -c, echo Hello > /usr/share/app/message]}}}}
  spec: {terminationGracePeriodSeconds: 2}
hooks-write-to-the-log:
  script: trap 'echo stopping; exit 0' TERM; while true; do sleep 1; done
  container:
    lifecycle:
      postStart: {exec: {command: [sh, -c, echo unseen; echo started > /proc/1/fd/1]}}
      preStop: {exec: {command: [sh, -c, echo draining $HOSTNAME > /proc/1/fd/1; sleep 2]}}
  steps: [ready: true, delete: {}, finished: true]
pre-stop-in-one-string:
  script: echo up; sleep 3600
  container: {lifecycle: {preStop: {exec: {command: [sleep 5]}}}}
  spec: {terminationGracePeriodSeconds: 10}
  steps: [ready: true, delete: {}, finished: true]
post-start-on-a-read-only-root:
  script: trap 'exit 0' TERM; sleep 3600 & wait
  container: {securityContext: {readOnlyRootFilesystem: true}, lifecycle: {postStart: {exec: {command: [sh, -c, sleep 3; touch /tmp/ready]}}}}
post-start-exports-a-variable:
  script: until [ -f /app/done ]; do sleep 1; done; echo "token is [$TOKEN]"; cat /app/done; sleep 3600
  container: {workingDir: /app, lifecycle: {postStart: {exec: {command: [sh, -c, export TOKEN=abc; pwd > new; mv new done]}}}}
  steps: [{ready: true, log: /app}]
pre-stop-sends-another-signal:
  script: trap 'echo draining' USR1; trap 'echo stopped; exit' TERM; echo up; while true; do sleep 1; done
  container: {lifecycle: {preStop: {exec: {command: [/bin/sh, -c, kill -USR1 1 && sleep 5]}}}}
  steps: [log: up, delete: {}, finished: true]
