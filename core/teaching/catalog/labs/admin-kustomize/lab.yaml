title: Kustomize
release: 0.5.0
about: Run two environments from the same manifests, and let a changed setting start a rollout.
minutes: 20
prepare: true
editor: nano
concepts: [base, overlay, generator, patch]
outcomes:
  - Adapt a base to an environment with an overlay
  - Roll out a changed setting with a generated ConfigMap
  - Change any field with a patch
misconceptions:
  - belief: Kustomize updates a generated ConfigMap in place.
    step: predict-change
members: 1
workers: 2
profile: classroom
layout: terminal
level: application
omit: [etcd, controllers, node-components, node-usage, system-pods]
---
apiVersion: v1
kind: Namespace
metadata: {name: production}
