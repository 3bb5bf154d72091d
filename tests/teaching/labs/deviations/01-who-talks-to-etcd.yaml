- lab: 01-who-talks-to-etcd
  step: One order
  name: Pods without a Deployment
  do:
    - kubectl run hello --image=nginx
  shows: You created a Pod directly

- lab: 01-who-talks-to-etcd
  step: One order
  name: one Deployment for each replica
  do:
    - kubectl create deployment hello --image=nginx
    - kubectl create deployment hello-2 --image=nginx
  shows: Each of your Deployments asks for one Pod

- lab: 01-who-talks-to-etcd
  step: Kill it, and ask
  name: a pause
  do:
    - pause apiserver
  shows: The API server is paused, and not killed

- lab: 01-who-talks-to-etcd
  step: challenge
  name: the controller manager
  do:
    - kill controller-manager
    - kubectl create deployment stuck --image=nginx --replicas=3
  shows: The controller manager is down, so nothing creates Pods for

- lab: 01-who-talks-to-etcd
  step: challenge
  name: the kubelets
  do:
    - kill kubelet/worker-1
    - kill kubelet/worker-2
    - kubectl create deployment stuck --image=nginx --replicas=3
  shows: Pods of stuck have a node, although a kubelet is

- lab: 01-who-talks-to-etcd
  step: challenge
  name: the failure comes too late
  do:
    - kubectl create deployment stuck --image=nginx --replicas=3
    - run 5s
    - kill scheduler
  shows: Pods of stuck already have a node
