title: Report usage and errors
release: 0.3.0
about: Find the Pod that uses the most memory, and extract lines from a log.
kind: task
domain: troubleshooting
difficulty: easy
minutes: 5
workers: 1
variants:
  tier, tier2: [backend, batch, internal]
  level, level2: [ERROR, WARNING, FATAL]
  order: [1284, 3907, 5512, 7046, 9731]
---
apiVersion: v1
kind: Pod
metadata: {name: {{app}}, labels: {tier: {{tier}}}}
spec:
  containers:
    - name: main
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 120M, --vm-hang, "0"]
      resources: {requests: {memory: 64Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: {{app2}}, labels: {tier: {{tier}}}}
spec:
  containers:
    - name: main
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 40M, --vm-hang, "0"]
      resources: {requests: {memory: 256Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: {{app3}}, labels: {tier: {{tier2}}}}
spec:
  containers:
    - name: main
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 200M, --vm-hang, "0"]
      resources: {requests: {memory: 128Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: importer}
spec:
  containers:
    - name: proxy
      image: busybox:1.36
      command: [sh, -c, "echo {{level}} upstream is slow; exec sleep infinity"]
    - name: worker
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          for i in 1 2 3; do
            echo INFO reading order {{order}}$i
            echo {{level}} order {{order}}$i has no address
            echo {{level2}} order {{order}}$i was not imported
          done
          exec sleep infinity
