empty-dir:
  script: stat -c '%n %a %u %g' /data /memory /dev/shm /dev/termination-log /etc/hosts; df -k /memory /dev/shm
  container: {volumeMounts: [{name: data, mountPath: /data}, {name: memory, mountPath: /memory}]}
  spec: {volumes: [name: data, {name: memory, emptyDir: {medium: Memory, sizeLimit: 8Mi}}]}
memory-volume-is-full:
  script: exec 2>&1; head -c 2000000 /dev/zero | cat > /data/f; wc -c /data/f; echo a > /data/g; echo $?; rm /data/f
  container: &data {volumeMounts: [{name: data, mountPath: /data}]}
  spec: {volumes: [{name: data, emptyDir: {medium: Memory, sizeLimit: 1Mi}}]}
unknown-medium: {container: *data, spec: {volumes: [{name: data, emptyDir: {medium: memory}}]}, steps: &unmounted [event: FailedMount]}
read-only-mount:
  script: exec 2>&1; touch /data/f; mkdir /data/d; chmod 700 /data; rmdir /data; echo a > /data/f
  container: {volumeMounts: [{name: data, mountPath: /data, readOnly: true}]}
  spec: &scratch {volumes: [name: data]}
read-only-root:
  script: exec 2>&1; for f in /tmp/f /data/f /dev/shm/f /dev/f /etc/hosts /etc/resolv.conf /etc/hostname; do echo >> $f; done; rm /etc/passwd
  container: {<<: *data, securityContext: {readOnlyRootFilesystem: true}}
  spec: *scratch
config-map-layout:
  objects: &config [{kind: ConfigMap, metadata: {name: config}, data: {a: "one\n", b: "two\n"}}]
  script: exec 2>&1; cd /data; ls; readlink a; stat -Lc '%n %a %u %g' . ..data a; cat a; rm a; chmod +x b; echo x > b
  container: *data
  spec: &from-config {volumes: [{name: data, configMap: {name: config}}]}
config-map-items:
  objects: *config
  script: cd /data; ls; readlink sub; stat -Lc '%n %a' sub sub/a b
  container: *data
  spec: {volumes: [{name: data, configMap: {name: config, defaultMode: 400, items: [{key: a, path: sub/a, mode: 0400}, {key: b, path: b}]}}]}
config-map-update:
  objects: *config
  script: cat /data/a; until grep new /data/a; do sleep 3; done; cat /single; ls /data
  container: {volumeMounts: [{name: data, mountPath: /data}, {name: data, mountPath: /single, subPath: a}]}
  spec: *from-config
  steps: [log: one, patch: {kind: ConfigMap, metadata: {name: config}, data: {a: "new\n", b: null}}, finished: true]
missing-config-map: {container: *data, spec: *from-config, steps: *unmounted}
missing-config-map-is-not-mounted: {script: echo hi, spec: *from-config}
missing-key:
  objects: *config
  container: *data
  spec: {volumes: [{name: data, configMap: {name: config, items: [{key: z, path: z}]}}]}
  steps: *unmounted
two-missing-volumes:
  container: {volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]}
  spec: {volumes: [{name: a, secret: {secretName: a}}, {name: b, projected: {sources: [configMap: {name: b}, secret: {name: c}]}}]}
  steps: *unmounted
secret-arrives-late:
  script: cat /data/a; grep ' /data ' /proc/mounts | cut -d, -f1
  container: *data
  spec: {volumes: [{name: data, secret: {secretName: late}}]}
  steps: [event: FailedMount, create: {kind: Secret, metadata: {name: late}, stringData: {a: "late\n"}}, finished: true]
optional-secret: {script: ls /data; stat -c %a /data, container: *data, spec: {volumes: [{name: data, secret: {secretName: absent, optional: true}}]}}
projected-volume:
  objects: *config
  metadata: {labels: {b: two, a: one}}
  script: cd /data; stat -Lc '%n %a' . *; cat labels; echo; cat memory
  container: {<<: *data, resources: {limits: {memory: 100M}}}
  spec:
    volumes:
      - name: data
        projected:
          sources:
            - configMap: {name: config}
            - serviceAccountToken: {path: token}
            - downwardAPI:
                items:
                  - {path: labels, fieldRef: {fieldPath: metadata.labels}}
                  - {path: memory, resourceFieldRef: {containerName: main, resource: limits.memory, divisor: 1Mi}}
sub-path-file:
  objects: *config
  script: exec 2>&1; cat /etc/a; stat -c '%F %a' /etc/a /etc/typo; rm /etc/a; sed -i s/o/x/ /etc/a; echo x > /etc/a
  container: {volumeMounts: [{name: data, mountPath: /etc/a, subPath: a}, {name: data, mountPath: /etc/typo, subPath: typo}]}
  spec: *from-config
sub-path-expression:
  script: touch /own/f; find /data; stat -c %a /own
  container: {env: [{name: A, value: a}], volumeMounts: [{name: data, mountPath: /data}, {name: data, mountPath: /own, subPathExpr: $(A)/b}]}
  spec: *scratch
sub-path-without-a-value:
  container: {volumeMounts: [{name: data, mountPath: /own, subPathExpr: $(A)}]}
  spec: *scratch
  steps: [event: Failed]
directory-on-a-file: {container: {volumeMounts: [{name: data, mountPath: /bin/sh}]}, spec: *scratch}
file-on-a-directory: {objects: *config, container: {volumeMounts: [{name: data, mountPath: /tmp, subPath: a}]}, spec: *from-config}
mount-hides-the-command: {container: {volumeMounts: [{name: data, mountPath: /bin}]}, spec: *scratch}
nested-and-relative-mounts:
  objects: *config
  script: ls /data /data/inner /relative
  container: {volumeMounts: [{name: inner, mountPath: /data/inner}, {name: data, mountPath: /data}, {name: inner, mountPath: relative}]}
  spec: {volumes: [name: data, {name: inner, configMap: {name: config}}]}
mount-inside-a-config-map:
  objects: *config
  script: ls /data; touch /data/inner/f
  container: {volumeMounts: [{name: data, mountPath: /data}, {name: inner, mountPath: /data/inner}]}
  spec: {volumes: [name: inner, {name: data, configMap: {name: config}}]}
missing-host-path: {container: *data, spec: {volumes: [{name: data, hostPath: {path: /no/such, type: Directory}}]}, steps: *unmounted}
missing-claim: {container: *data, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: absent}}]}, steps: [event: FailedScheduling]}
without-a-token: {script: ls /var/run/secrets, spec: {automountServiceAccountToken: false}}
hosts-and-resolver:
  script: cat /etc/hosts /etc/resolv.conf /etc/hostname
  spec:
    hostAliases: [{ip: 127.0.0.2, hostnames: [a.test, b.test]}]
    dnsPolicy: None
    dnsConfig: {nameservers: [127.0.0.1], searches: [a.test], options: [{name: ndots, value: "2"}]}
file-inside-a-config-map:
  objects: *config
  script: cat /data/a
  container: {volumeMounts: [{name: data, mountPath: /data}, {name: data, mountPath: /data/a, subPath: b}]}
  spec: *from-config
mount-inside-a-read-only-mount:
  script: ls /data
  container: {volumeMounts: [{name: data, mountPath: /data, readOnly: true}, {name: inner, mountPath: /data/inner}]}
  spec: {volumes: [name: data, name: inner]}
secret-hides-the-token: {container: {volumeMounts: [{name: data, mountPath: /var/run/secrets}]}, objects: *config, spec: *from-config}
config-map-on-etc: {script: ls /etc, container: {volumeMounts: [{name: data, mountPath: /etc}]}, objects: *config, spec: *from-config}
mount-below-a-file: {container: {volumeMounts: [{name: data, mountPath: /etc/passwd/data}]}, spec: *scratch}
working-directory-in-a-config-map: {objects: *config, script: pwd, container: {<<: *data, workingDir: /data/new}, spec: *from-config}
changes-to-a-config-map:
  objects: *config
  script: exec 2>&1; cd /data; sed -i s/o/x/ a; mv a c; cp a c; ln -s a c; chown 1 a; touch a; rm -r /data/a; mv /data /other; umount /data
  container: *data
  spec: *from-config
shared-between-containers:
  script: cat /data/f /dev/shm/f; tail -n 1 /etc/hosts; cp /files/run /dev/shm; /dev/shm/run 2>&1; echo $?
  files: {run: "#!/bin/sh\n"}
  container: *data
  spec: {<<: *scratch, initContainers: [{<<: *data, name: init, script: echo a | tee /data/f /dev/shm/f}]}
sub-path-with-a-typo:
  objects: [{kind: ConfigMap, metadata: {name: app}, data: {app.conf: "color=blue\n"}}]
  script: exec 2>&1; ls /etc/app; cat /etc/app/app.conf
  container: {volumeMounts: [{name: config, mountPath: /etc/app/app.conf, subPath: app.cfg}]}
  spec: {volumes: [{name: config, configMap: {name: app}}]}
init-container-writes-beside-the-volume:
  script: exec 2>&1; ls -A /www; cp /www/index.html /tmp/; tail -f /www/access.log
  container: {volumeMounts: [{name: site, mountPath: /www}]}
  spec:
    initContainers: [{name: build, script: mkdir -p /workdir && echo hello | tee /workdir/index.html, volumeMounts: [{name: site, mountPath: /work-dir}]}]
    volumes: [{name: site, emptyDir: {}}]
mode-in-decimal:
  objects: [{kind: Secret, metadata: {name: ssh}, stringData: {id_rsa: "key\n"}}]
  script: exec 2>&1; stat -L -c '%a %U %n' /root/.ssh/id_rsa; cat ~/.ssh/id_rsa; chmod 600 /root/.ssh/id_rsa
  container: {volumeMounts: [{name: key, mountPath: /root/.ssh}]}
  spec: {volumes: [{name: key, secret: {secretName: ssh, defaultMode: 400}}]}
labels-in-a-volume:
  metadata: {labels: {app: case, tier: backend}, annotations: {build: "42"}}
  script: for f in /etc/podinfo/*; do echo "== $(basename $f)"; cat $f; echo; done
  container: {resources: {requests: {cpu: 25m}}, volumeMounts: [{name: info, mountPath: /etc/podinfo}]}
  spec:
    volumes:
      - name: info
        downwardAPI:
          items:
            - {path: labels, fieldRef: {fieldPath: metadata.labels}}
            - {path: build, fieldRef: {fieldPath: "metadata.annotations['build']"}}
            - {path: cpu, resourceFieldRef: {containerName: main, resource: requests.cpu}}
script-in-a-config-map-is-copied:
  objects: [{kind: ConfigMap, metadata: {name: scripts}, data: {run.sh: "#!/bin/sh\necho running $0\n"}}]
  script: exec 2>&1; /scripts/run.sh; sh /scripts/run.sh; cp /scripts/run.sh /tmp && chmod +x /tmp/run.sh && /tmp/run.sh
  container: {volumeMounts: [{name: scripts, mountPath: /scripts}]}
  spec: {volumes: [{name: scripts, configMap: {name: scripts}}]}
recursive-copy-of-a-config-map:
  objects: [{kind: ConfigMap, metadata: {name: site}, data: {index.html: "hello\n"}}]
  script: exec 2>&1; ls /www; readlink /www/index.html; cat /www/index.html
  container: {volumeMounts: [{name: www, mountPath: /www}]}
  spec:
    initContainers: [{name: copy, script: cp -r /site/* /www/, volumeMounts: [{name: site, mountPath: /site}, {name: www, mountPath: /www}]}]
    volumes: [{name: site, configMap: {name: site}}, {name: www, emptyDir: {}}]
volume-outlasts-a-restart:
  script: echo run >> /data/runs; echo run >> /tmp/runs; wc -l /data/runs /tmp/runs; [ $(wc -l < /data/runs) -ge 2 ] || exit 1; sleep 3600
  container: {volumeMounts: [{name: data, mountPath: /data}]}
  spec: {restartPolicy: Always, volumes: [{name: data, emptyDir: {}}]}
  steps: [{restarts: 1, ready: true}]
secret-item-with-a-wrong-key:
  objects: [{kind: Secret, metadata: {name: tls}, stringData: {cert.pem: certificate}}]
  script: cat /certs/server.crt
  container: {volumeMounts: [{name: certs, mountPath: /certs, readOnly: true}]}
  spec: {volumes: [{name: certs, secret: {secretName: tls, items: [{key: tls.crt, path: server.crt}]}}]}
  steps: [event: FailedMount, sleep: 5]
