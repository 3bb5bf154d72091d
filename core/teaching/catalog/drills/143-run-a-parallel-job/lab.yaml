title: Run a parallel Job
release: 0.3.0
about: Create a Job with several completions, limited retries and a deadline.
kind: task
domain: design
difficulty: easy
minutes: 5
workers: 1
variants:
  count: [3, 4]
  retries: [1, 2, 4]
  deadline: [120, 180, 300]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
