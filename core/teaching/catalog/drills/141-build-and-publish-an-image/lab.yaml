title: Build and publish an image
release: 0.3.0
about: Build an image with a build argument, push it, and save it as an archive.
kind: task
domain: design
difficulty: easy
minutes: 5
workers: 1
variants:
  tag: ["1.4", "2.1", "3.7"]
  channel: [stable, preview, nightly]
  image: ["registry.example.com/{{app}}:{{tag}}"]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
