title: etcd on slow disks
release: 0.5.0
about: Slow down the disks of etcd one by one, and see when writes get slow, when the leader changes, and when writes fail.
minutes: 20
prepare: true
concepts: [fsync, quorum, heartbeat, election timeout]
outcomes:
  - Tell which members a write waits for
  - Explain how a slow disk causes an election
  - Diagnose an outage in which every member is running
  - Move the leadership away from a slow disk
misconceptions:
  - belief: Every write waits for the slowest member.
    step: predict-follower
  - belief: A member that is running cannot cause an election.
    step: predict-leader
members: 3
workers: 1
profile: classroom
layout: terminal
level: components
parts: [etcd]
highlight: [etcd/]
omit: [node-components, node-usage, system-pods]
