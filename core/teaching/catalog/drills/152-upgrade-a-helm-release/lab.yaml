title: Upgrade a Helm release
release: 0.3.0
about: Move a release to a new chart without losing its values, and remove a failed release.
kind: task
domain: deployment
difficulty: medium
minutes: 8
workers: 1
requires: [helm]
variants:
  region: [north, south, west]
  version: [1.1.0, 1.2.0, 2.0.0]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace2}}}
