best-effort:
  script: &cgroup exec 2>&1; cat /proc/1/oom_score_adj; cd /sys/fs/cgroup; grep '' memory.max memory.high memory.min memory.oom.group memory.swap.max cpu.max cpu.weight
guaranteed: {script: *cgroup, container: {resources: {limits: {cpu: 400m, memory: 100M}}}}
burstable: {script: *cgroup, container: {resources: {requests: {cpu: 10m, memory: 1Mi}, limits: {cpu: 1500m}}}}
cgroup-is-read-only: {script: exec 2>&1; cat /proc/self/cgroup /sys/fs/cgroup/memory.events; echo 1 > /sys/fs/cgroup/memory.max}
memory-in-millibytes: {script: echo hi, container: {resources: {limits: {memory: 128m}}}, steps: [event: FailedMount]}
memory-in-bytes: {script: echo hi, container: {resources: {limits: {memory: "512"}}}, steps: [event: FailedMount]}
memory-in-bytes-without-a-token:
  container: {resources: {limits: {memory: "512"}}}
  spec: {automountServiceAccountToken: false}
  steps: [event: FailedCreatePodSandBox]
memory-in-kibibytes: {script: echo hi, container: {resources: {limits: {memory: 128Ki}}}, steps: [event: FailedCreatePodSandBox]}
tiny-limit-beside-no-limit: {script: echo hi, container: {resources: {limits: {memory: 128Ki}}}, spec: {containers: [name: other]}}
out-of-memory: {script: echo start; sleep 5; exec tail /dev/zero, container: &small {resources: {limits: {memory: 32Mi}}}}
child-out-of-memory: {script: sleep 5; tail /dev/zero; sleep 5; echo survived, container: *small}
large-buffer: {script: sleep 5; dd if=/dev/zero of=/dev/null bs=64M count=1, container: *small}
out-of-memory-loop: {script: sleep 5; tail /dev/zero, container: *small, spec: {restartPolicy: Always}, steps: [waiting: CrashLoopBackOff]}
init-out-of-memory: {spec: {initContainers: [{<<: *small, name: init, script: sleep 5; tail /dev/zero}]}}
shared-memory-counts: {script: sleep 5; dd if=/dev/zero of=/dev/shm/f bs=1M count=50; sleep 20, container: *small}
memory-volume-follows-the-limit:
  script: df -k /data /var/run/secrets/kubernetes.io/serviceaccount | awk '{print $2}'
  container: {<<: *small, volumeMounts: [{name: data, mountPath: /data}]}
  spec: {volumes: [{name: data, emptyDir: {medium: Memory, sizeLimit: 1Gi}}]}
limits-in-variables:
  objects: [{kind: LimitRange, metadata: {name: limits}, spec: {limits: [{type: Container, default: {memory: 64Mi}, defaultRequest: {cpu: 10m}}]}}]
  script: echo $CPU $MEMORY
  container:
    env:
      - {name: CPU, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}
      - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
pod-level-limit: {script: cat /sys/fs/cgroup/memory.max, spec: {resources: {limits: {memory: 64Mi}}}}
too-large-to-schedule: {container: {resources: {requests: {memory: 900Ti}}}, steps: [event: FailedScheduling]}
too-large-for-its-node: {container: {resources: {requests: {cpu: "900"}}}, spec: {nodeName: "@NODE@"}}
missing-device: {container: {resources: {limits: {example.com/gpu: "1"}}}, spec: {nodeName: "@NODE@"}}
wrong-node-selector: {spec: {nodeName: "@NODE@", nodeSelector: {no-such: label}}}
half-a-mebibyte: {script: echo hi, container: {resources: {limits: {memory: 512Ki}}}, steps: [sleep: 45]}
one-mebibyte: {script: echo hi, container: {resources: {limits: {memory: 1Mi}}}, steps: [sleep: 45]}
two-mebibytes: {script: echo hi, container: {resources: {limits: {memory: 2Mi}}}, steps: [sleep: 45]}
request-above-the-default-limit:
  objects: [{kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, default: {memory: 64Mi}}]}}]
  script: echo started
  container: {resources: {requests: {memory: 128Mi}}}
decimal-units-and-old-cgroup-paths:
  script: exec 2>&1; cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max; cat /sys/fs/cgroup/memory/memory.limit_in_bytes
  container: {resources: {requests: {cpu: 0.05}, limits: {cpu: 0.75, memory: 100M}}}
second-container-out-of-memory:
  script: echo serving; sleep 3600
  spec:
    containers: [{name: cache, script: echo warming up; sleep 5; dd if=/dev/zero of=/dev/null bs=100M count=1, resources: {limits: {memory: 32Mi}}}]
  steps: [log: warming up, sleep: 25, ready: false]
quota-needs-limits-on-init-containers:
  objects: [{kind: ResourceQuota, metadata: {name: team}, spec: {hard: {limits.memory: 1Gi, requests.cpu: "1"}}}]
  container: {resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}}
  spec: {initContainers: [{name: setup, script: echo setup}]}
limits-from-a-limit-range:
  objects: [{kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, max: {memory: 96Mi}, defaultRequest: {cpu: 20m}}]}}]
  script: echo "$(( $(cat /sys/fs/cgroup/memory.max) / 1024 / 1024 )) MiB"; cat /sys/fs/cgroup/cpu.max
init-container-requests-whole-cpus:
  script: echo started
  spec: {initContainers: [{name: setup, script: echo setup, resources: {requests: {cpu: 250, memory: 64Gi}}}]}
  steps: [event: FailedScheduling]
