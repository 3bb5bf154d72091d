signal-is-handled:
  script: &idle trap 'echo bye; exit 0' TERM; echo hi; sleep 999 & wait
  spec: {restartPolicy: Always}
  steps: &deleted [log: hi, delete: {}, finished: true]
signal-is-ignored: {script: echo hi; sleep 999, spec: &brief {terminationGracePeriodSeconds: 4}, steps: *deleted}
trap-waits-for-the-foreground: {script: trap 'echo bye' TERM; echo hi; sleep 999; echo after, spec: *brief, steps: *deleted}
handler-fails: {script: trap 'echo bye; sleep 2; echo why > /dev/termination-log; exit 7' TERM; echo hi; sleep 999 & wait, steps: *deleted}
shared-processes-get-the-signal: {script: echo hi; exec sleep 999, spec: {shareProcessNamespace: true}, steps: *deleted}
stop-signal-of-the-image: {script: trap 'echo quit; exit 0' QUIT; echo hi; sleep 999 & wait, container: {image: "nginx:1.27"}, steps: *deleted}
still-terminating: {script: echo hi; sleep 999, spec: {terminationGracePeriodSeconds: 60}, steps: [log: hi, delete: {}, event: Killing]}
grace-period-of-the-request:
  script: echo hi; sleep 999
  spec: {terminationGracePeriodSeconds: 900}
  steps: [log: hi, delete: {gracePeriodSeconds: 2}, finished: true]
no-grace-period: {script: *idle, steps: [log: hi, delete: {gracePeriodSeconds: 0}, finished: true]}
deleted-during-init: {spec: {initContainers: [{name: init, script: *idle}]}, steps: *deleted}
deleted-before-the-mount:
  container: &data {volumeMounts: [{name: data, mountPath: /data}]}
  spec: {volumes: [{name: data, secret: {secretName: absent}}]}
  steps: [event: FailedMount, delete: {}, finished: true]
deleted-in-a-crash-loop: {script: exit 3, spec: {restartPolicy: Always}, steps: [{restarts: 3, waiting: CrashLoopBackOff}, delete: {}, finished: true]}
sidecar-stops-last:
  script: trap 'sleep 3; echo main > /data/f; exit 0' TERM; echo hi; sleep 999 & wait
  container: *data
  spec:
    volumes: [name: data]
    initContainers: [{<<: *data, name: sidecar, restartPolicy: Always, script: trap 'cat /data/f; exit 0' TERM; echo up; sleep 999 & wait}]
  steps: *deleted
sidecar-ends-with-the-pod: {script: sleep 3, spec: {<<: *brief, initContainers: [{name: sidecar, restartPolicy: Always, script: sleep 999}]}}
active-deadline:
  script: *idle
  steps: [log: hi, patch: {kind: Pod, metadata: {name: case}, spec: {activeDeadlineSeconds: 1}}, finished: true, sleep: 15]
image-is-changed:
  script: *idle
  spec: {restartPolicy: Always}
  steps: [log: hi, patch: {kind: Pod, metadata: {name: case}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}, {restarts: 1, ready: true}]
message-in-another-file: {script: echo done > /tmp/why, container: {terminationMessagePath: /tmp/why, securityContext: {runAsUser: 1000}}}
message-from-the-log: {script: seq 90; exit 1, container: &fallback {terminationMessagePolicy: FallbackToLogsOnError}}
no-message-after-success: {script: echo fine, container: *fallback}
first-process-ignores-signals: {script: "exec 2>&1; kill 1; kill -9 1; sleep 99 & sleep 1; kill -9 $!; wait $!; echo $?; timeout 1 sleep 9; echo $?"}
children-end-with-the-container: {script: (sleep 30; echo late) & echo early}
deadline-before-the-start: {container: {envFrom: [secretRef: {name: absent}]}, spec: {activeDeadlineSeconds: 30}, steps: [finished: true, sleep: 10]}
deadline-during-init: {spec: {<<: *brief, activeDeadlineSeconds: 30, initContainers: [{name: init, script: sleep 999}]}, steps: [finished: true, sleep: 10]}
killed-during-init: {spec: {<<: *brief, initContainers: [{name: init, script: echo hi; sleep 999}, name: next]}, steps: *deleted}
two-containers-are-deleted: {script: *idle, spec: {<<: *brief, containers: [{name: other, script: sleep 999}]}, steps: *deleted}
message-after-a-start-error: {container: {<<: *fallback, command: [nosuch]}}
image-is-changed-to-a-bad-one:
  script: *idle
  spec: {restartPolicy: Always}
  steps: [log: hi, patch: {kind: Pod, metadata: {name: case}, spec: {containers: [{name: main, image: "a b"}]}}, waiting: InvalidImageName]
wrapper-script-without-exec:
  files:
    entrypoint.sh: "#!/bin/sh\necho preparing\n/files/app.sh\necho finished\n"
    app.sh: "#!/bin/sh\ntrap 'echo closing; exit 0' TERM\necho serving\nwhile :; do sleep 1; done\n"
  container: {command: [/files/entrypoint.sh]}
  spec: {terminationGracePeriodSeconds: 5}
  steps: [log: serving, delete: {}, finished: true]
cleanup-outlasts-the-grace-period:
  script: |
    cleanup() { echo saving; sleep 60; echo saved; exit 0; }
    trap cleanup INT TERM
    echo up
    tail -f /dev/null &
    wait
  spec: {terminationGracePeriodSeconds: 6}
  steps: [log: up, delete: {}, finished: true]
exit-trap-writes-the-message:
  script: |
    exec 2>&1
    set -e
    trap 'echo "migration ended with $?" > /dev/termination-log' EXIT
    echo migrating
    cd /migrations
    echo migrated
wrapper-forwards-the-signal:
  script: sleep 3600 & child=$!; trap 'echo forwarding; kill -TERM $child' TERM; echo up; wait $child; status=$?; echo "status $status"; exit $status
  steps: [log: up, delete: {}, finished: true]
handler-does-not-exit:
  script: trap 'echo caught TERM' TERM; trap 'echo caught KILL' KILL; echo up; while true; do sleep 1; done
  spec: {restartPolicy: Always, terminationGracePeriodSeconds: 8}
  steps: [log: up, delete: {}, finished: true]
log-shipper-keeps-the-pod-running:
  script: echo report written > /logs/job.log
  container: {volumeMounts: [{name: logs, mountPath: /logs}]}
  spec:
    containers: [{name: shipper, script: sleep 5; tail -n+1 -F /logs/job.log, volumeMounts: [{name: logs, mountPath: /logs}]}]
    volumes: [{name: logs, emptyDir: {}}]
  steps: [log: report written, ready: false]
