title: Schedule a nightly report
release: 0.3.0
about: Create a CronJob with a time zone, a concurrency policy and history limits.
kind: task
domain: design
difficulty: medium
minutes: 8
workers: 1
variants:
  hour: [1, 4, 5]
  minute: [15, 20, 45]
  zone: [Europe/Berlin, Asia/Tokyo, America/Chicago]
  successes, failures: [2, 4, 5]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
