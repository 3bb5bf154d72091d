- lab: 10-when-a-node-dies
  step: Pull the plug
  name: the kubelet
  do:
    - kill kubelet/worker-2
  shows: Without the kubelet, the heartbeats of worker-2 stop, but its

- lab: 10-when-a-node-dies
  step: Pull the plug
  name: a partition
  do:
    - partition node/worker-2 apiserver
  shows: A partition only blocks messages, so the containers on worker-2

- lab: 10-when-a-node-dies
  step: Pull the plug
  name: a cordon
  do:
    - kubectl cordon worker-2
  shows: Cordoning or draining a node is planned maintenance, and not

- lab: 10-when-a-node-dies
  step: Wait for the others
  name: deleting the Pods
  do:
    - kubectl delete pods --field-selector spec.nodeName=worker-2 --wait=false
  shows: You deleted Pods yourself

- lab: 10-when-a-node-dies
  step: Wait for the others
  name: the node returns
  do:
    - restart node/worker-2
    - run 15s
  shows: worker-2 is Ready, so its Pods stay

- lab: 10-when-a-node-dies
  step: Plug it in
  name: a forced deletion
  do:
    - kubectl delete pods --field-selector spec.nodeName=worker-2 --force --grace-period=0
  shows: A forced deletion only removes the Pod from the API

- lab: 10-when-a-node-dies
  step: delay
  name: not-ready
  do:
    - 'kubectl patch deployment web -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 600}]}}}}'''
  shows: The taint not-ready is for a node whose kubelet reports

- lab: 10-when-a-node-dies
  step: delay
  name: no time limit
  do:
    - 'kubectl patch deployment web -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}]}}}}'''
  shows: Your toleration has no time limit, so these Pods would

- lab: 10-when-a-node-dies
  step: delay
  name: counted from the failure
  do:
    - 'kubectl patch deployment web -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 650}]}}}}'''
  shows: tolerationSeconds counts from the moment that the node gets the

- lab: 10-when-a-node-dies
  step: challenge
  name: not-ready
  do:
    - 'kubectl patch deployment payments -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 30}]}}}}'''
  shows: The taint not-ready is for a node whose kubelet reports

- lab: 10-when-a-node-dies
  step: challenge
  name: the whole 90 seconds
  do:
    - 'kubectl patch deployment payments -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 90}]}}}}'''
  shows: tolerationSeconds counts from the taint, and not from the failure

- lab: 10-when-a-node-dies
  step: challenge
  name: another node
  do:
    - 'kubectl patch deployment payments -p ''{"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 30}]}}}}'''
    - run 8s
    - kill node/worker-2
  shows: The node that is off has no Pod of payments

- lab: 10-when-a-node-dies
  step: terminate
  name: only powered off
  do:
    - kill node/worker-1
  shows: You powered worker-1 off
