deadline:
  pod: {activeDeadlineSeconds: !optional 3, terminationGracePeriodSeconds: !optional 1}
  steps: [wait 5, get Pod status.phase status.reason]
  expect: Failed:DeadlineExceeded
hostname:
  pod: {hostname: !optional till, subdomain: !optional shop, setHostnameAsFQDN: !optional true}
  steps: [&names exec x hostname; cat /etc/hostname; echo $HOSTNAME]
  expect: ^(till.shop.n\d.svc.cluster.local\s?){3}$
hostname that is too long:
  pod: {hostname: a-name-that-is-long-on-purpose, subdomain: a-long-subdomain, setHostnameAsFQDN: !optional true}
  steps: [get Event message]
  expect: FQDN \S+ is too long
hostname override:
  pod: {hostnameOverride: !optional till, hostNetwork: !only [false, true], setHostnameAsFQDN: !only [false, true]}
  steps: [*names]
  expect: ^till\ntill\ntill$
host network:
  pod: {hostNetwork: !optional true, nodeName: !either [worker-1, worker-2]}
  steps: [exec x hostname -i]
  expect: ^172.18.0.2$
namespaces of the host, which an Event reports as not simulated:
  pod: {hostPID: !optional true, hostIPC: !optional true}
  steps: [get Event message]
  expect: [hostPID is not simulated, hostIPC is not simulated]
shared processes:
  pod: {shareProcessNamespace: !optional true}
  steps: [exec x ps]
  expect: /pause
name resolution:
  pod:
    hostAliases: [{ip: !either [192.0.2.1, 192.0.2.2], hostnames: !either [[db], [other]]}]
    dnsPolicy: !optional None
    dnsConfig:
      nameservers: !either [[192.0.2.53], [192.0.2.54]]
      searches: !optional [example.com]
      options: [{name: !either [ndots, timeout], value: !optional "2"}]
  steps: [exec x cat /etc/resolv.conf /etc/hosts]
  expect: [^search example.com\nnameserver 192.0.2.53\noptions ndots:2\n, 192.0.2.1\tdb]
no links and no token:
  given: {db: {kind: Service, spec: {ports: [{port: 80}]}}}
  pod: {enableServiceLinks: !optional false, automountServiceAccountToken: !optional false}
  steps: [exec x echo host=$DB_SERVICE_HOST; ls /var/run/secrets/kubernetes.io]
  expect: host=\n.*No such file
service account:
  given: &account {robot: {kind: ServiceAccount}}
  pod: {serviceAccountName: !optional robot}
  steps: &token [exec x cut -d. -f2 /var/run/secrets/kubernetes.io/serviceaccount/token | sed s/$/==/ | base64 -d]
  expect: system:serviceaccount:n\d:robot
deprecated service account:
  given: *account
  pod: {serviceAccount: !optional robot}
  steps: *token
  expect: system:serviceaccount:n\d:robot
operating system:
  pod: {os: {name: !either [windows, linux]}}
  steps: [get Pod status.phase status.reason]
  expect: Failed:PodOSNotSupported
operating system label:
  labels: {kubernetes.io/os: !either [windows, linux]}
  steps: [get Pod status.phase status.reason]
  expect: Failed:PodOSSelectorNodeLabelDoesNotMatch
readiness gate:
  pod: {readinessGates: [{conditionType: !either [Closed, Initialized]}]}
  steps: ["patch Pod/x metadata: {labels: {a: b}}", get Pod status.conditions.reason]
  expect: ReadinessGatesNotReady
runtime class:
  given: {other: {kind: RuntimeClass, object: {handler: other}}}
  pod: {runtimeClassName: !optional other}
  steps: [get Event message]
  expect: no runtime for "other"
overhead:
  given: {heavy: {kind: RuntimeClass, object: {handler: runc, overhead: {podFixed: {cpu: "5"}}}}}
  pod: {runtimeClassName: heavy, overhead: !only [{cpu: "5"}, {cpu: "1"}]}
  steps: [get Event message]
  expect: Insufficient cpu
