- lab: 06-five-wanted
  step: Delete one
  name: scaling down
  do:
    - kubectl scale deployment web --replicas=2
  shows: You changed the desired state, so the ReplicaSet wants fewer

- lab: 06-five-wanted
  step: Ask for five while it is dead
  name: the scheduler
  do:
    - kill scheduler
    - kubectl scale deployment web --replicas=5
  shows: The scheduler only assigns Pods to nodes

- lab: 06-five-wanted
  step: Ask for five while it is dead
  name: scaling first
  do:
    - kubectl scale deployment web --replicas=5
    - run 2s
    - kill controller-manager
  shows: The controllers saw your change, and have already created more

- lab: 06-five-wanted
  step: Ask for five while it is dead
  name: the ReplicaSet
  do:
    - kill controller-manager
    - kubectl scale $(kubectl get replicasets -o name) --replicas=5
  shows: You scaled the ReplicaSet, and the Deployment still asks for

- lab: 06-five-wanted
  step: Wake it up
  name: a rollout restart
  do:
    - kubectl rollout restart deployment web
  shows: The API server stored your change, but it only stores

- lab: 06-five-wanted
  step: What belongs to it
  name: scaling to zero
  do:
    - kubectl scale deployment web --replicas=0
  shows: Scaling to zero removes only the Pods

- lab: 06-five-wanted
  step: What belongs to it
  name: orphans
  do:
    - kubectl delete deployment web --cascade=orphan
  shows: The ReplicaSet has lost its owner reference, so it keeps

- lab: 06-five-wanted
  step: challenge
  name: a new template
  do:
    - kubectl set image replicaset/proxy-7d4b9c6f5 nginx=nginx:1.28
  shows: You changed the template of a ReplicaSet, which applies only

- lab: 06-five-wanted
  step: challenge
  name: a rollout
  do:
    - kubectl rollout restart deployment proxy
  shows: You changed the Deployment proxy, and the old version is

- lab: 06-five-wanted
  step: challenge
  name: deleting the Pod
  do:
    - kubectl delete pods -l run=proxy
  shows: You deleted a Pod, but not the desired state behind
