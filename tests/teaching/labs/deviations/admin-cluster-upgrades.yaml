- lab: admin-cluster-upgrades
  step: kubelet
  name: the old kubelet
  do:
    - kubectl drain control-plane-1 --ignore-daemonsets
    - $ ssh control-plane-1 apt-get install -y kubelet=1.38.0-1.1
    - kubectl uncordon control-plane-1
  shows: control-plane-1 is back in service with its old kubelet

- lab: admin-cluster-upgrades
  step: worker
  name: the old kubelet
  do:
    - kubectl drain worker-1 --ignore-daemonsets
    - $ ssh worker-1 kubeadm upgrade node
    - kubectl uncordon worker-1
  shows: worker-1 is back in service with its old kubelet

- lab: admin-cluster-upgrades
  step: join
  name: a Node object
  do:
    - |
      kubectl apply -f -
      {apiVersion: v1, kind: Node, metadata: {name: worker-2}}
  shows: No kubelet has reported for the Node object worker-2

- lab: admin-cluster-upgrades
  step: challenge
  name: only uncordoned
  do:
    - kubectl uncordon worker-1
  shows: worker-1 is schedulable, but has not reported that it is ready
