title: Upgrade the control plane
release: 0.3.0
about: Take a control plane node to the next minor version with kubeadm.
kind: task
domain: architecture
difficulty: hard
minutes: 12
cluster_layout: kubeadm
workers: 1
variants:
  version: ["1.38.0", "1.38.1", "1.38.2"]
