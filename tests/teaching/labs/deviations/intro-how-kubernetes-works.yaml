- lab: intro-how-kubernetes-works
  step: create
  name: create, handed back
  do:
    - hand-back controller/replicaset
  shows: You handed this job back

- lab: intro-how-kubernetes-works
  step: schedule
  name: schedule, handed back
  do:
    - hand-back scheduler
  shows: You handed this job back

- lab: intro-how-kubernetes-works
  step: start
  name: start, handed back
  do:
    - hand-back scheduler
  shows: You handed this job back

- lab: intro-how-kubernetes-works
  step: start
  name: start, another node
  do:
    - by-hand bind default/web-* worker-1
  shows: You chose another node

- lab: intro-how-kubernetes-works
  step: start
  name: start, a stopped runtime
  do:
    - kill runtime/worker-3
    - by-hand bind default/web-* worker-3
  shows: The Pod cannot start without

- lab: intro-how-kubernetes-works
  step: endpoints
  name: endpoints, handed back
  do:
    - hand-back controller/endpoint-slice
  shows: You handed this job back

- lab: intro-how-kubernetes-works
  step: node
  name: node, every node
  do:
    - kill node/worker-1
    - kill node/worker-2
    - kill node/worker-3
  shows: Every node is off

- lab: intro-how-kubernetes-works
  step: node
  name: node, powered on again
  do:
    - kill node/worker-2
    - run 5s
    - restart node/worker-2
  shows: All Pods are on nodes that run

- lab: intro-how-kubernetes-works
  step: challenge
  name: challenge, two members
  do:
    - kill etcd-0
    - kill etcd-1
  shows: Without a majority

- lab: intro-how-kubernetes-works
  step: challenge
  name: challenge, a follower
  do:
    - kill A-FOLLOWER
  shows: That member was not the leader

- lab: intro-how-kubernetes-works
  step: scale
  name: scale, too few
  do:
    - kubectl scale deployment web --replicas=2
  shows: Select + until

- lab: intro-how-kubernetes-works
  step: create
  name: create, handed back after one Pod
  do:
    - by-hand create-pod default/web-*
    - hand-back controller/replicaset
    - run 15s
  shows: You handed this job back

- lab: intro-how-kubernetes-works
  step: schedule
  name: schedule, handed back after one Pod
  do:
    - by-hand bind default/web-* worker-1
    - hand-back scheduler
    - run 15s
  shows: You handed this job back

- lab: intro-how-kubernetes-works
  step: node
  name: node, the controller manager
  do:
    - kill controller-manager
    - kill node/worker-2
  shows: part of the control plane is off

- lab: intro-how-kubernetes-works
  step: challenge
  name: challenge, the scheduler
  do:
    - kill scheduler
  shows: part of the control plane is off

- lab: intro-how-kubernetes-works
  step: challenge
  name: challenge, scaled before the kill
  do:
    - kubectl scale deployment web --replicas=4
    - run 5s
    - kill LEADER
  shows: select + again

- lab: intro-how-kubernetes-works
  step: start
  name: start, the set-up has replaced a Pod
  do:
    - kubectl annotate namespace default pod-replaced=true
  shows: The lab has replaced one
