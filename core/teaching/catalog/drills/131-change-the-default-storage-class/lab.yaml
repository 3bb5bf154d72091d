title: Change the default StorageClass
release: 0.3.0
about: Define how new volumes are provisioned.
kind: task
domain: storage
difficulty: easy
minutes: 5
workers: 1
variants:
  class: [durable, retained, records, safe]
  size: [2Gi, 3Gi, 5Gi, 8Gi]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
