title: Break the quorum
about: Three etcd members tolerate one failure. Kill two, and find out what still works.
members: 3
workers: 3
profile: classroom
tries:
  - do: Kill two of the three members.
    see: Without a quorum, etcd has no leader and accepts no writes. Running Pods are not affected.
    command: python manage.py fault NAME kill etcd-1
  - do: Try to create an object.
    see: The request times out after seven seconds. If it reached a leader's log, etcd may still commit it later.
    command: kubectl create configmap lost --from-literal=a=b
  - do: Restart one of them, and write again.
    see: Two of three members are a quorum. They elect a leader, and the write succeeds.
    command: python manage.py fault NAME restart etcd-1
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
