title: Write an admission policy
release: 0.3.0
about: Reject Deployments that break two rules, in one namespace only.
kind: task
domain: configuration
difficulty: hard
minutes: 12
workers: 1
variants:
  max, above: [[3, 4], [5, 6], [8, 9]]
  label: [owner, team, contact]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace2}}}
