title: Report on the resources of Pods
release: 0.3.0
about: Find the Pod that uses the most memory, and the Pods that lack a limit.
kind: task
domain: observability
difficulty: medium
minutes: 6
workers: 1
variants:
  heavy, light, other, plain: [alder, birch, cedar, hazel, maple, rowan]
  tier, tier2: [backend, batch, internal]
---
apiVersion: v1
kind: Pod
metadata: {name: {{heavy}}, labels: {tier: {{tier}}}}
spec:
  containers:
    - {name: app, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 120M, --vm-hang, "0"], resources: {limits: {memory: 200Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: {{light}}, labels: {tier: {{tier}}}}
spec:
  containers:
    - {name: app, image: "nginx:1.27", resources: {limits: {memory: 400Mi}}}
    - {name: agent, image: "busybox:1.36", command: [sleep, infinity], resources: {limits: {cpu: 100m}}}
---
apiVersion: v1
kind: Pod
metadata: {name: {{other}}, labels: {tier: {{tier2}}}}
spec:
  containers:
    - {name: app, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 180M, --vm-hang, "0"], resources: {limits: {memory: 300Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: {{plain}}, labels: {tier: {{tier}}}}
spec:
  containers: [{name: app, image: "nginx:1.27"}]
