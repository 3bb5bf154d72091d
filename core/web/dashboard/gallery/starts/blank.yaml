title: An empty cluster
about: A control plane and three nodes, with no workloads.
members: 3
workers: 3
profile: classroom
tries:
  - do: Create a Deployment.
    see: The request passes through the API server and is stored in etcd. Controllers then create a ReplicaSet and its Pods.
    command: kubectl create deployment web --image=nginx:1.28 --replicas=3
  - do: Pause the clock (Space), create another Deployment, then press the period key repeatedly.
    see: Each step is one action of one component. The line below the diagram describes it.
    command: kubectl create deployment slow --image=httpd:2.4
  - do: Click the etcd leader (the filled circle) and kill it.
    see: The other members elect a new leader, and no committed write is lost.
    command: python manage.py fault NAME kill etcd-0
