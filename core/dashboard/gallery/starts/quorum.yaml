title: When writes stop
about: Three etcd members may lose one. Lose two, and find out what still works and what does not.
members: 3
workers: 3
profile: classroom
tries:
  - do: Kill two of the three members.
    see: No majority is left, so no leader, and the gauge says so. The pods run on, for their kubelets need no write to keep them.
    command: python manage.py fault NAME kill etcd-1
  - do: Try to write.
    see: The request times out after seven seconds. If it reached a leader's log, etcd may still commit it later.
    command: kubectl create configmap lost --from-literal=a=b
  - do: Restart one of them, and write again.
    see: Two of three are a majority. An election, and the write goes through.
    command: python manage.py fault NAME restart etcd-1
recording:
  seconds: 14
  every: 0.25
  pace: 2
  acts:
    - {at: 3, kill: follower}
    - {at: 5, kill: leader}
    - {at: 9, restart: all}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.28", ports: [{containerPort: 80}]}]
