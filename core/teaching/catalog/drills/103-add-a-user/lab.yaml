title: Add a user
release: 0.3.0
about: Issue a client certificate, and write a kubeconfig that uses it.
kind: task
domain: architecture
difficulty: hard
minutes: 12
cluster_layout: kubeadm
workers: 1
variants:
  user: [developer, analyst, tester, trainee]
  group: [team-blue, team-green, team-red]
  resource: [pods, services, configmaps]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
