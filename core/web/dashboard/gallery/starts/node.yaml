title: Power off a node
about: Power off a node. The control plane detects the failure, waits, and then replaces its Pods.
members: 3
workers: 4
profile: classroom
tries:
  - do: Click worker-2 and kill it, then set the speed to 60×.
    see: The kubelet stops renewing its Lease. About 50 seconds later, the node becomes NotReady.
    command: python manage.py fault NAME kill node/worker-2
  - do: Click one of its Pods.
    see: The Pod tolerates an unreachable node for five minutes, and the panel counts down. Then it is evicted and replaced on another node.
  - do: Restart the node.
    see: The kubelet starts, sees that its Pods were evicted, and cleans them up.
    command: python manage.py fault NAME restart node/worker-2
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 8
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.28", ports: [{containerPort: 80}]}]
