kind: task
title: Publish a web server
release: 0.3.0
about: Create a Deployment and a Service, and save the Service's address to a file.
domain: networking
difficulty: easy
minutes: 5
variants:
  replicas: [2, 3]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
