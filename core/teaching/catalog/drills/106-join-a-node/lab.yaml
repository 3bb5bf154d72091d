title: Join a node
release: 0.3.0
about: Add a prepared machine to the cluster with kubeadm.
kind: task
domain: architecture
difficulty: medium
minutes: 6
cluster_layout: kubeadm
workers: 2
variants:
  pool: [batch, general, reporting, staging]
