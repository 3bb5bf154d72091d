title: Install a Helm chart
release: 0.3.0
about: Install a chart with your own values, and save what it rendered.
kind: task
domain: deployment
difficulty: easy
minutes: 6
workers: 1
requires: [helm]
variants:
  replicas: [2, 3]
  greeting: [Welcome, Bonjour, Aloha]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace2}}}
