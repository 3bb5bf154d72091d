title: Static Pods
release: 0.5.0
about: Run a Pod from a file on a node, and see how the control plane starts without a control plane.
minutes: 25
prepare: true
editor: nano
concepts: [static Pod, mirror Pod, kubelet, manifest]
misconceptions:
  - belief: Deleting a Pod with kubectl always stops its containers.
    step: predict-delete
  - belief: Every Pod needs the scheduler.
    step: predict-scheduler
sentences: [57, 58]
cluster_layout: kubeadm
members: 1
workers: 1
profile: classroom
layout: terminal
level: components
