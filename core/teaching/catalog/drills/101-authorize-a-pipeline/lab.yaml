title: Authorize a pipeline
release: 0.3.0
about: Give a ServiceAccount exactly the permissions that it needs in one namespace.
kind: task
domain: architecture
difficulty: easy
minutes: 5
workers: 1
variants:
  account: [deployer, releaser, pipeline, publisher]
  workloads: [deployments, statefulsets, daemonsets]
  verb: [patch, update, create]
  other: [configmaps, services, persistentvolumeclaims]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace2}}}
