title: Pods
release: 0.5.0
prepare: true
editor: nano
about: Run a container in a cluster, read its logs, run a command in it, and describe it in a manifest.
minutes: 25
concepts: [cluster, node, kubectl, Pod, kubelet, restart policy, manifest]
outcomes:
  - Run a container in a Pod, and find its node
  - Read its logs, connect to it, and run a command in it
  - Find out why a container crashes
  - Describe a Pod in a manifest, and apply it
misconceptions:
  - belief: As with docker run, a container that exits stays stopped.
    step: predict-exit
  - belief: Kubernetes replaces every Pod that is deleted.
    step: predict-delete
members: 3
workers: 2
layout: terminal
level: components
omit: [etcd, controllers, node-components, node-usage, system-pods]
