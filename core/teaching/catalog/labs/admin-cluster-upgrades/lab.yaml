title: Cluster upgrades
release: 0.5.0
about: Upgrade a cluster with kubeadm, join a node, and renew an expired certificate.
minutes: 20
prepare: true
concepts: [kubeadm, version skew, bootstrap token, certificate]
outcomes:
  - Upgrade the control plane with kubeadm
  - Drain a node, and upgrade its kubelet
  - Join a machine to the cluster
  - Find and renew an expired certificate
misconceptions:
  - belief: kubeadm upgrades the kubelets too.
    step: predict-version
cluster_layout: kubeadm
members: 1
workers: 2
profile: classroom
layout: terminal
level: application
focus: [node/*#kubeletVersion]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.27"}]
