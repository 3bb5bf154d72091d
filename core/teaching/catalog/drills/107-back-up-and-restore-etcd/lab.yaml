title: Back up and restore etcd
release: 0.3.0
about: Save the cluster's state, and return it to an earlier snapshot.
kind: task
domain: architecture
difficulty: hard
minutes: 12
cluster_layout: kubeadm
workers: 1
variants:
  old: [nightly, weekly, before-release]
  new: [current, evidence, before-restore]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{app}}-settings}
data: {port: "{{port}}"}
