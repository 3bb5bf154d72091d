- lab: 02-why-three
  step: Kill the leader, and write
  name: a follower
  do:
    - kill A-FOLLOWER
    - kubectl create configmap one
  shows: The member that is down was a follower

- lab: 02-why-three
  step: One is left
  name: a write with two members
  do:
    - kubectl create configmap two
  shows: etcd stored your ConfigMap, because it still has a quorum

- lab: 02-why-three
  step: One more
  name: a learner that is not promoted
  do:
    - add etcd-4
    - run 5s
    - kill etcd-0
    - kill etcd-1
  shows: One member is still a learner

- lab: 02-why-three
  step: One more
  name: four members
  do:
    - kill A-FOLLOWER
    - kill A-FOLLOWER
  shows: The running members are not a majority
