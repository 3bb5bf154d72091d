title: Run an agent on every node
release: 0.3.0
about: Write a DaemonSet that reads the logs of its node.
kind: task
domain: workloads
difficulty: medium
minutes: 7
workers: 2
variants:
  agent: [log-agent, collector, shipper]
  mount: [/host/logs, /node-logs, /mnt/logs]
  taint: [gpu, database, edge]
---
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
