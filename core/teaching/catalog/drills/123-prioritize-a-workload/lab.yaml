title: Prioritize a workload
release: 0.3.0
about: Let an important application preempt a batch workload.
kind: task
domain: workloads
difficulty: easy
minutes: 5
workers: 1
variants:
  top, value: [[50000, 49999], [120000, 119999], [750000, 749999], [9000, 8999]]
  first, second: [platform, monitoring, databases]
  name: [frontline, customer-facing, urgent]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: {{first}}}
value: {{top}}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: {{second}}}
value: 2000
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: batch}
spec:
  replicas: 1
  selector: {matchLabels: {app: batch}}
  template:
    metadata: {labels: {app: batch}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, infinity]
          resources: {requests: {cpu: "3"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 0
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
          resources: {requests: {cpu: "2"}}
