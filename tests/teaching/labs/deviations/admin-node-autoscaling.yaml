- lab: admin-node-autoscaling
  step: grow
  name: replicas by hand
  do:
    - kubectl scale deployment photos --replicas=4
  shows: photos has a fixed number of replicas

- lab: admin-node-autoscaling
  step: grow
  name: a node by hand
  do:
    - |
      kubectl patch nodepool worker --type=merge -p '{"spec": {"replicas": 2, "minSize": 2}}'
  shows: The pool has grown, but photos still has one Pod

- lab: admin-node-autoscaling
  step: maximum
  name: a higher maximum of Pods
  do:
    - |
      kubectl patch hpa photos -p '{"spec": {"maxReplicas": 10}}'
  shows: The maximum of a HorizontalPodAutoscaler limits Pods, and not nodes

- lab: admin-node-autoscaling
  step: challenge
  name: the annotation safe-to-evict
  do:
    - kubectl annotate pods -l app=mail cluster-autoscaler.kubernetes.io/safe-to-evict=true
  shows: The annotation safe-to-evict does not force an eviction

- lab: admin-node-autoscaling
  step: challenge
  name: deleting the budget
  do:
    - kubectl delete pdb mail
    - run 50s
  shows: An eviction stops a Pod without waiting for its replacement
