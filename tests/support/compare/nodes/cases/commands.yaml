exit-zero: {script: echo hi}
exit-code-wraps: {script: echo failing >&2; exit 300}
default-command: {}
args-only: {container: {args: [echo, -n, no newline]}}
missing-command: {container: {command: [nosuch]}}
missing-path: {container: {command: [/app/run]}}
command-with-spaces: {container: {command: [echo hi]}}
command-is-a-directory: {container: {command: [/tmp]}}
command-not-executable: {container: {command: [/etc/passwd]}}
command-below-a-file: {container: {command: [/etc/passwd/run]}}
empty-command: {container: {command: [""]}}
path-without-the-command: {container: {command: [ls], env: [{name: PATH, value: /app}]}}
shell-without-c: {container: {command: [sh, echo hi]}}
shell-syntax-error: {script: 'if true; then echo "a'}
shell-failures:
  files: {crlf.sh: "#!/bin/sh\r\necho hi\r\n", plain.sh: "echo plain\n"}
  script: |
    exec 2>&1
    for each in nosuch /etc/passwd /tmp /files/crlf.sh /files/plain.sh; do $each; echo $?; done
    cd /nowhere; echo $?; sleep soon; echo $?; set -u; echo $UNSET
script-with-crlf: {files: {run: "#!/bin/sh\r\necho hi\r\n"}, container: {command: [/files/run]}}
script-without-shebang: {files: {run: "echo hi\n"}, container: {command: [/files/run]}}
script-without-interpreter: {files: {run: "#!/bin/bash\necho hi\n"}, container: {command: [./run], workingDir: /files}}
script-with-unusable-interpreter: {files: {run: "#!/etc/passwd\n"}, container: {command: [/files/run]}}
script-with-arguments:
  files: {run: "#!/bin/sh -e\necho $0 $# $2 $$\nfalse\necho unreachable\n"}
  container: {command: [/files/run], args: [a, b c]}
working-directory-is-created: {script: pwd; stat -c '%a %u %g' ., container: {workingDir: /new/dir}}
working-directory-is-a-file: {script: pwd, container: {workingDir: /etc/passwd}}
working-directory-is-relative: {script: pwd, container: {workingDir: app}}
variable-references:
  container:
    command: [echo, $(A), $(B), $$(A), $(MISSING), $A, $(NAME)]
    env: [{name: A, value: a$(B)}, {name: B, value: b$(A)}, {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
variables-from-objects:
  objects:
    - {kind: ConfigMap, metadata: {name: config}, data: {a: config, b: config, c.d-e: odd}}
    - {kind: Secret, metadata: {name: secret}, stringData: {b: secret}}
  script: tr '\0' '\n' < /proc/1/environ | grep -E '^(X_|HOME|HOSTNAME|TERM)' | sort
  container:
    envFrom: [{prefix: X_, configMapRef: {name: config}}, {prefix: X_, secretRef: {name: secret}}, {secretRef: {name: absent, optional: true}}]
    env: [{name: X_a, value: own}, {name: X_z, valueFrom: {configMapKeyRef: {name: config, key: z, optional: true}}}]
variable-from-a-missing-key:
  objects: [{kind: Secret, metadata: {name: secret}}]
  container: {env: [{name: A, valueFrom: {secretKeyRef: {name: secret, key: a}}}]}
  steps: [waiting: CreateContainerConfigError]
variables-arrive-late:
  script: echo $A
  container: {envFrom: [configMapRef: {name: late}]}
  steps: [waiting: CreateContainerConfigError, create: {kind: ConfigMap, metadata: {name: late}, data: {A: late}}, finished: true]
variable-with-a-null-byte:
  objects: [{kind: Secret, metadata: {name: secret}, data: {A: YQBi}}]
  container: {envFrom: [secretRef: {name: secret}]}
terminal: {script: 'tty; echo $TERM; test -t 1 && echo yes', container: {tty: true, stdin: true}}
open-input: {container: {stdin: true}, steps: [ready: true]}
invalid-image-name: {container: {image: BusyBox}, steps: [waiting: InvalidImageName]}
image-is-never-pulled: {container: {image: "busybox:1.35", imagePullPolicy: Never}, steps: [waiting: ErrImageNeverPull]}
image-cannot-be-pulled: {container: {image: "registry.invalid/app:1"}, steps: [waiting: ImagePullBackOff]}
crash-loop: {script: echo crash; exit 1, spec: {restartPolicy: Always}, steps: [waiting: CrashLoopBackOff]}
start-error-loop: {container: {command: [nosuch]}, spec: {restartPolicy: Always}, steps: [{waiting: CrashLoopBackOff}]}
restart-on-failure:
  script: ls /data /tmp; test -e /data/once && exit; touch /data/once /tmp/lost; exit 2
  container: {volumeMounts: [{name: data, mountPath: /data}]}
  spec: {restartPolicy: OnFailure, volumes: [name: data]}
init-containers-in-order: {script: echo main, spec: {initContainers: [{name: one, script: echo 1}, {name: two, script: echo 2}]}}
init-container-fails: {spec: {initContainers: [{name: one, script: exit 4}, {name: two}]}}
init-container-loops: {spec: {restartPolicy: Always, initContainers: [{name: one, script: exit 4}]}, steps: [waiting: CrashLoopBackOff]}
init-container-hangs: {spec: {initContainers: [{name: one, script: sleep 999}]}, steps: [running: one]}
one-of-two-fails: {script: sleep 999, spec: {containers: [{name: other, script: echo over; exit 1}]}, steps: [log: over, {running: main, ready: false}]}
ephemeral-container:
  container: {command: [sleep, "999"]}
  steps: [ready: true, debug: {name: debug, targetContainerName: main, script: cat /proc/1/comm; sleep 999}, log: sleep]
script-with-env: {files: {run: "#!/usr/bin/nosuch sh\n"}, container: {command: [run], env: [{name: PATH, value: "/files:/bin"}]}}
shell-reads-crlf: {files: {run: "echo a\r\n\r\ncd /tmp\r\nset -e\r\n"}, script: sh /files/run 2>&1}
flag-as-a-command: {container: {args: [--port=80]}}
process-files:
  script: |
    exec 2>&1; cd /proc/1; cat oom_adj; cat comm; tr -s ' ' < uid_map; umask
    ls /dev | xargs; ls /sys/class/net
pod-fields-in-variables:
  metadata: {annotations: {a: b}}
  script: echo $A $B $C $D; hostname -i; cat /etc/resolv.conf
  container:
    env:
      - {name: A, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['a']"}}}
      - {name: B, valueFrom: {fieldRef: {fieldPath: "metadata.labels['absent']"}}}
      - {name: C, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      - {name: D, valueFrom: {fieldRef: {fieldPath: spec.serviceAccountName}}}
init-container-cannot-start: {spec: {initContainers: [{name: one, command: [nosuch]}]}}
init-container-retries:
  script: sleep 999
  spec: {restartPolicy: Always, volumes: [name: data], initContainers: [{name: one, script: "! mkdir /data/once", volumeMounts: [{name: data, mountPath: /data}]}]}
  steps: [ready: true]
sidecar-restarts:
  script: sleep 999
  spec:
    volumes: [name: data]
    initContainers: [{name: sidecar, restartPolicy: Always, script: mkdir /data/once || sleep 999; sleep 25, volumeMounts: [{name: data, mountPath: /data}]}]
  steps: [{restarts: 1, ready: true}]
one-of-two-is-refused: {container: {envFrom: [secretRef: {name: absent}]}, spec: {containers: [{name: other, script: sleep 999}]}, steps: [running: other]}
missing-pull-secret: {spec: {imagePullSecrets: [name: absent]}}
missing-service-account: {spec: {serviceAccountName: absent}}
script-split-into-arguments:
  container: {command: [/bin/sh, -c], args: [echo, Hello, Kubernetes]}
bash-loop-in-sh:
  script: exec 2>&1; for i in {1..3}; do echo "round $i"; done; i=0; while [$i -lt 2]; do i=$((i+1)); done; count = 5; echo "count is $count"; sleep $DELAY
strict-script-misses-a-variable:
  files:
    start.sh: |
      #!/bin/sh
      exec 2>&1
      set -eu
      echo "Starting in ${MODE:-development} mode"
      echo "Connecting to $DB_HOST"
      echo done
  container: {command: [/files/start.sh], env: [{name: DBHOST, value: db}]}
secret-encoded-with-a-newline:
  objects: [{kind: Secret, metadata: {name: db}, data: {password: c2VjcmV0Cg==}}]
  script: |
    printf '%s' "$DB_password" | wc -c
    if [ "$DB_password" = secret ]; then echo accepted; else echo "wrong password [$DB_password]"; exit 3; fi
  container: {envFrom: [{prefix: DB_, secretRef: {name: db}}]}
folded-script-joins-its-lines:
  script: >
    echo starting
    sleep 3600
    echo done
redirection-without-a-shell:
  container: {command: [echo, $GREETING, $(GREETING), ">", /tmp/out, "&&", sleep, "3600"], env: [{name: GREETING, value: hello world}]}
environment-file-in-one-key:
  objects: [{kind: ConfigMap, metadata: {name: app}, data: {app.env: "PORT=8080\nMODE=test\n", LEVEL: info}}]
  script: 'exec 2>&1; echo "level $LEVEL"; : "${PORT:?PORT must be set}"; echo listening'
  container: {envFrom: [configMapRef: {name: app}], env: [{name: LEVEL, value: debug}]}
batch-script-with-an-empty-number:
  script: |
    exec 2>&1
    cat > /tmp/orders.csv <<EOF
    tea,3
    coffee,4
    EOF
    total=$(awk -F, '{sum += $2} END {print sum}' /tmp/orders.csv)
    echo "total: $total"
    if [ "$total" -gt "$LIMIT" ]; then echo too many; fi
    echo $((total / WORKERS))
