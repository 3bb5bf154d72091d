- lab: 03-elections-and-terms
  step: Kill a follower
  name: the leader
  do:
    - kill LEADER
  shows: The members elected a new leader

- lab: 03-elections-and-terms
  step: Kill a follower
  name: both followers
  do:
    - kill A-FOLLOWER
    - kill A-FOLLOWER
  shows: Only one member is running

- lab: 03-elections-and-terms
  step: Kill the leader
  name: the follower is still down
  do:
    - kill LEADER
  shows: One member cannot win an election alone

- lab: 03-elections-and-terms
  step: Cut it off
  name: a crash
  do:
    - restart A-DEAD-MEMBER
    - run 3s
    - kill LEADER
  shows: You killed a member, which ends its process

- lab: 03-elections-and-terms
  step: Cut it off
  name: an isolated follower
  do:
    - restart A-DEAD-MEMBER
    - run 3s
    - partition LEADER A-FOLLOWER
    - partition A-FOLLOWER ANOTHER-FOLLOWER
  shows: You isolated a follower

- lab: 03-elections-and-terms
  step: Join them again
  name: a restart
  do:
    - kill etcd-0
    - restart etcd-0
  shows: Restarting a member does not end a partition

- lab: 03-elections-and-terms
  step: challenge
  name: crashed members
  do:
    - kill LEADER
    - kill A-FOLLOWER
  shows: A member is down, so your monitoring would notice this

- lab: 03-elections-and-terms
  step: challenge
  name: an isolated leader
  do:
    - partition LEADER A-FOLLOWER
    - partition LEADER ANOTHER-FOLLOWER
  shows: Two members can still reach each other
