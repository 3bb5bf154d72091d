title: Define a custom resource
release: 0.3.0
about: Extend the API with a kind that validates its objects.
kind: task
domain: architecture
difficulty: medium
minutes: 10
workers: 1
variants:
  kind, plural, short: [[Backup, backups, bk], [Archive, archives, arc], [Export, exports, exp]]
  group: [ops.example.com, data.example.com, platform.example.com]
  most: [7, 14, 30]
  copies: [2, 3, 5]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
