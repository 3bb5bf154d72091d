title: Authorize a group
release: 0.3.0
about: Combine cluster-wide permissions with access to logs and to one Secret.
kind: task
domain: architecture
difficulty: medium
minutes: 7
workers: 1
variants:
  group: [auditors, support, on-call, reviewers]
  resource: [nodes, persistentvolumes, namespaces]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace2}}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{each}}-license}
stringData: {edition: standard}
