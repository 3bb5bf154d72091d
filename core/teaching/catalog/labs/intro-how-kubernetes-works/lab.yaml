title: How Kubernetes works
release: 0.6.0
prepare: true
about: Put a website online by doing the control plane's jobs yourself. You need no terminal and no prior knowledge.
minutes: 15
concepts: [Pod, API server, etcd, controller manager, scheduler, kubelet, container runtime, kube-proxy]
outcomes:
  - Follow a request from etcd to a running container
  - Say what stops when a component fails
misconceptions:
  - belief: The API server starts the Pods that you ask for.
    step: predict-scale
  - belief: The Pods of a failed node move to another node.
    step: predict-node
members: 3
workers: 3
layout: diagram
level: components
omit: [etcd-members, node-components, node-usage, system-pods, container-details]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: blog
          image: ghost:5 # large enough to watch its pull
          ports: [{containerPort: 2368}]
          resources: {requests: {cpu: 500m}}
      tolerations: # instead of the default of 300 seconds
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
