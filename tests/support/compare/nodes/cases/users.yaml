root: {script: &status "grep -E '^(Umask|Uid|Gid|Cap...|NoNewPrivs|Seccomp):' /proc/self/status; echo $HOME"}
user-without-an-account:
  script: exec 2>&1; id; whoami; echo $HOME; touch /f /tmp/f; mkdir /app; chown 0 /tmp/f; echo >> /etc/hosts; grep CapEff /proc/self/status
  spec: &user {securityContext: {runAsUser: 1000}}
container-overrides-the-user:
  script: id
  container: {securityContext: {runAsUser: 2000}}
  spec: {securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 5000, supplementalGroups: [4000]}}
group-without-a-user: {script: id -u; id -g, container: {securityContext: {runAsGroup: 3000}}}
non-root-with-a-root-image: {spec: {securityContext: {runAsNonRoot: true}}, steps: &refused [waiting: CreateContainerConfigError]}
non-root-with-user-zero: {container: {securityContext: {runAsNonRoot: true, runAsUser: 0}}, steps: *refused}
restricted:
  script: *status
  container:
    securityContext:
      {runAsUser: 1000, allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault}, capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}
added-capabilities: {script: *status, container: {securityContext: {capabilities: {add: [NET_ADMIN, NO_SUCH, CAP_SYS_NICE, ipc_lock], drop: [CHOWN]}}}}
root-without-capabilities:
  script: exec 2>&1; touch /tmp/f; chown 1 /tmp/f; chmod 0 /tmp/f; cat /tmp/f; echo $?
  container: {securityContext: {capabilities: {drop: [ALL]}}}
root-is-confined: {script: "exec 2>&1; hostname other; mount -t tmpfs none /tmp; sysctl -w net.ipv4.ip_forward=1; ip link set lo down; echo $?"}
fs-group:
  objects: &secret [{kind: Secret, metadata: {name: secret}, stringData: {a: "one\n"}}]
  script: &modes exec 2>&1; touch /data/f; mkdir /data/d; stat -Lc '%n %a %u %g' /data /data/* /secret /secret/a /var/run/secrets/*/*/*; cat /secret/a
  container: &mounts {volumeMounts: [{name: data, mountPath: /data}, {name: secret, mountPath: /secret}]}
  spec: {securityContext: {runAsUser: 1000, fsGroup: 2000}, volumes: &volumes [name: data, {name: secret, secret: {secretName: secret, defaultMode: 0400}}]}
unreadable-secret: {objects: *secret, script: *modes, container: *mounts, spec: {<<: *user, volumes: *volumes}}
script-of-another-user:
  objects: [{kind: ConfigMap, metadata: {name: config}, data: {run: "#!/bin/sh\necho hi\n"}}]
  container: {command: [/data/run], volumeMounts: [{name: data, mountPath: /data}]}
  spec: {<<: *user, volumes: [{name: data, configMap: {name: config, defaultMode: 0744}}]}
working-directory-belongs-to-root: {script: touch f, container: {workingDir: /app}, spec: *user}
low-port: {script: httpd -p 80, spec: {securityContext: {runAsUser: 1000, sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "1024"}]}}}
unsafe-sysctl: {spec: {securityContext: {sysctls: [{name: net.core.somaxconn, value: "1024"}]}}}
missing-seccomp-profile: {container: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: absent.json}}}, steps: [event: Failed]}
process-of-another-user:
  script: exec 2>&1; kill 1; cat /proc/1/environ; echo $?
  container: {securityContext: {runAsUser: 1000}}
  spec: {shareProcessNamespace: true}
default-low-port: {script: sysctl net.ipv4.ip_unprivileged_port_start, spec: *user}
unreadable-working-directory:
  container: {<<: &scratch {volumeMounts: [{name: data, mountPath: /data}]}, workingDir: /data/own}
  script: pwd; ls 2>&1
  spec: {<<: *user, volumes: [name: data], initContainers: [{<<: *scratch, name: init, script: mkdir -m 700 /data/own, securityContext: {runAsUser: 2000}}]}
init-container-changes-the-owner:
  script: exec 2>&1; id; echo row > /data/db/table; stat -c '%u:%g %a %n' /data/db /data/db/table; mkdir /var/cache-app
  container: {volumeMounts: [{name: data, mountPath: /data}]}
  spec:
    securityContext: {runAsUser: 1001, runAsGroup: 2001}
    initContainers: [{name: owner, script: "mkdir /data/db && chown -R 1001:2001 /data && chmod 700 /data/db", securityContext: {runAsUser: 0}, volumeMounts: [{name: data, mountPath: /data}]}]
    volumes: [{name: data, emptyDir: {}}]
root-init-container-in-a-non-root-pod:
  script: echo started
  spec:
    securityContext: {runAsNonRoot: true, runAsUser: 1000}
    initContainers: [{name: owner, script: chown 1000 /tmp, securityContext: {runAsUser: 0}}]
  steps: [waiting: CreateContainerConfigError]
non-root-setup-script:
  script: exec 2>&1; whoami; echo "home is $HOME"; mkdir -p ~/.config/app; echo '127.0.0.1 db' >> /etc/hosts; touch /tmp/pid; chown root /tmp/pid; rm -f /etc/passwd
  container: {securityContext: {runAsUser: 1000, allowPrivilegeEscalation: false}}
init-container-leaves-a-root-file:
  script: exec 2>&1; cat /data/app.log; echo second >> /data/app.log; chmod 666 /data/app.log; mv /data/app.log /data/old.log && ls /data
  container: {securityContext: {runAsUser: 1000, runAsGroup: 1000}, volumeMounts: [{name: data, mountPath: /data}]}
  spec:
    initContainers: [{name: seed, script: echo first > /data/app.log, volumeMounts: [{name: data, mountPath: /data}]}]
    volumes: [{name: data, emptyDir: {}}]
supplemental-groups-and-umask:
  script: exec 2>&1; id -G; umask 027; mkdir /data/out; touch /data/out/a /tmp/b; chgrp 4000 /tmp/b; chgrp 5000 /tmp/b; stat -c '%A %u %g %n' /data/out /data/out/a /tmp/b
  container: {volumeMounts: [{name: data, mountPath: /data}]}
  spec: {securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000]}, volumes: [{name: data, emptyDir: {}}]}
capability-with-a-prefix:
  script: exec 2>&1; grep CapEff /proc/1/status; touch /tmp/file; chown 1000 /tmp/file
  container: {securityContext: {capabilities: {drop: [ALL], add: [CAP_CHOWN]}}}
