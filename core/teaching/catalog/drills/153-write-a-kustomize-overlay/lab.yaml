title: Write a Kustomize overlay
release: 0.3.0
about: Adapt shared manifests to one environment without copying them.
kind: task
domain: deployment
difficulty: medium
minutes: 8
workers: 1
variants:
  stage: [staging, preview, production]
  tag: ["1.27", "1.28"]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
