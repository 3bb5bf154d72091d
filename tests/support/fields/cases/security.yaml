user of a Pod:
  pod:
    securityContext: {runAsUser: !optional 7, runAsGroup: !optional 8, fsGroup: !optional 9, supplementalGroups: !optional [11]}
  steps: [exec x id -u; id -G]
  expect: ^7\n8 9 11$
user of a container:
  container: {securityContext: {runAsUser: !optional 7, runAsGroup: !optional 8}}
  steps: [exec x id -u; id -G]
  expect: ^7\n8$
groups of the image:
  pod: {securityContext: {supplementalGroupsPolicy: !optional Strict}}
  steps: [exec x id -G]
  expect: ^0$
non-root Pod:
  pod: &non-root {securityContext: {runAsNonRoot: !optional true}}
  steps: &waiting [get Pod status.containerStatuses.state.waiting.message]
  expect: image will run as root
non-root container:
  container: *non-root
  steps: *waiting
  expect: image will run as root
restrictions:
  container:
    securityContext:
      allowPrivilegeEscalation: !optional false
      readOnlyRootFilesystem: !optional true
      capabilities: {drop: !optional [ALL], add: !optional [CHOWN]}
      seccompProfile: {type: !either [RuntimeDefault, Unconfined]}
      appArmorProfile: {type: !either [Unconfined, RuntimeDefault]}
  steps: [exec x cat /proc/1/status /proc/1/attr/current; touch /file]
  expect: ['NoNewPrivs:\s1', 'CapEff:\s0+1\n', 'Seccomp:\s2', unconfined, Read-only file system]
privileged:
  container: {securityContext: {privileged: !optional true}}
  steps: [exec x cat /proc/1/status]
  expect: CapEff:\s0+1f+\n
seccomp profile:
  pod: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: !either [mine, other]}}}
  steps: *waiting
  expect: cannot load seccomp profile "/var/lib/kubelet/seccomp/mine"
AppArmor profile:
  pod: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: !either [mine, other]}}}
  steps: *waiting
  expect: apparmor profile not found mine
sysctl:
  pod:
    securityContext:
      sysctls: [{name: !either [net.ipv4.ip_unprivileged_port_start, net.ipv4.tcp_keepalive_time], value: !either ["99", "98"]}]
  steps: [exec x sysctl -n net.ipv4.ip_unprivileged_port_start]
  expect: ^99$
