title: Generate configuration with Kustomize
release: 0.3.0
about: Make each change to a settings file start a rollout, and patch a variable away.
kind: task
domain: deployment
difficulty: hard
minutes: 12
workers: 1
variants:
  currency: [EUR, CHF, JPY]
  flag: [DEBUG, TRACE, PROFILING]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
