- lab: operations-slow-disks
  step: slow-follower
  name: a network delay
  do:
    - delay A-FOLLOWER 500ms
  shows: A network delay slows a member's messages, and not its

- lab: operations-slow-disks
  step: kill-follower
  name: the slow member
  do:
    - kill A-SLOW-MEMBER
    - kubectl create configmap two
  shows: You killed the slow member, which etcd was not waiting

- lab: operations-slow-disks
  step: kill-follower
  name: the leader
  do:
    - kill LEADER
    - run 10s
  shows: The members held an election, because the leader's heartbeats stopped

- lab: operations-slow-disks
  step: repair
  name: a restart
  do:
    - restart A-DEAD-MEMBER
    - kill A-SLOW-MEMBER
    - restart A-DEAD-MEMBER
  shows: Restarting a member does not repair its disk

- lab: operations-slow-disks
  step: slow-leader
  name: a follower
  do:
    - slow A-FOLLOWER 5s
  shows: The slow disk belongs to a follower

- lab: operations-slow-disks
  step: slow-leader
  name: a short delay
  do:
    - slow LEADER 500ms
  shows: This fsync ends before any election timeout does

- lab: operations-slow-disks
  step: slow-all
  name: short delays
  do:
    - slow A-FAST-MEMBER 500ms
    - slow A-FAST-MEMBER 500ms
  shows: Every disk is slow, but at least one fsync still

- lab: operations-slow-disks
  step: slow-all
  name: only a majority
  do:
    - slow ANOTHER-FOLLOWER 5s
    - run 15s
  shows: One member still has a fast disk

- lab: operations-slow-disks
  step: recover
  name: a restart
  do:
    - kill etcd-0
    - restart etcd-0
  shows: Restarting a member does not repair its disk

- lab: operations-slow-disks
  step: challenge
  name: clearing the fault
  do:
    - clear A-SLOW-MEMBER slow-disk
  shows: You cleared the fault, which amounts to replacing the disk

- lab: operations-slow-disks
  step: challenge
  name: a follower
  do:
    - kill A-FOLLOWER
  shows: You stopped a follower that has a healthy disk
