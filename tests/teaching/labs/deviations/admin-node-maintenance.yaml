- lab: admin-node-maintenance
  step: cordon
  name: a taint
  do:
    - kubectl taint node worker-1 maintenance:NoSchedule
  shows: You added a taint of your own

- lab: admin-node-maintenance
  step: recreate
  name: the saved nodeName
  do:
    - $ kubectl create -f ~/scratch.yaml
  shows: scratch is on worker-1, although that node is cordoned

- lab: admin-node-maintenance
  step: budget
  name: a budget for all Pods
  do:
    - kubectl create pdb web --selector=app=web --min-available=2
  shows: Your budget requires all of its Pods to be available, so it

- lab: admin-node-maintenance
  step: stall
  name: worker-1 is uncordoned
  do:
    - kubectl uncordon worker-1
  shows: worker-1 accepts Pods again, so replacements have a node

- lab: admin-node-maintenance
  step: uncordon
  name: the wrong node
  do:
    - kubectl uncordon worker-2
  shows: Only worker-2 accepts Pods now, so the scheduler puts replacements on the

- lab: admin-node-maintenance
  step: uncordon
  name: no second drain
  do:
    - kubectl uncordon worker-1
  shows: A Pod of web still runs on worker-2

- lab: admin-node-maintenance
  step: challenge
  name: a budget for all Pods
  do:
    - kubectl create pdb api --selector=app=api --min-available=3
  shows: Your budget requires all of its Pods to be available, so it

- lab: admin-node-maintenance
  step: challenge
  name: both nodes are cordoned
  do:
    - kubectl create pdb api --selector=app=api --min-available=2
    - run 2s
    - kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --timeout=12s
  shows: Both nodes are cordoned, so the replacements stay Pending
