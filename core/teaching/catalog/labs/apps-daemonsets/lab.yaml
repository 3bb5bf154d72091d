title: DaemonSets
release: 0.5.0
prepare: true
editor: nano
about: Run an agent on every node, give it the node's files and network, and repair a rollout that stops at the first node.
minutes: 20
concepts: [DaemonSet, toleration, hostPath, downward API, hostNetwork]
outcomes:
  - Run one Pod on every node, including tainted ones
  - Give a Pod the files, the name and the network of its node
  - Limit a DaemonSet to some nodes
misconceptions:
  - belief: A DaemonSet runs on every node, whatever its taints.
    step: predict-taint
members: 3
workers: 2
layout: terminal
level: application
focus: [object/daemonsets.apps/default/agent, pod/default/agent-*#, node/worker-*#taints]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: collector}
spec:
  replicas: 1
  selector: {matchLabels: {app: collector}}
  template:
    metadata: {labels: {app: collector}}
    spec:
      containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: ["-text=received"]}]
---
apiVersion: v1
kind: Service
metadata: {name: collector}
spec: {selector: {app: collector}, ports: [{port: 80, targetPort: 5678}]}
