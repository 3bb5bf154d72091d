title: Kill the etcd leader
about: Kill the leader of five etcd members, and watch the others elect a new one.
members: 5
workers: 2
profile: classroom
tries:
  - do: Click the leader (the filled circle) and kill it.
    see: A follower times out, runs a pre-vote and requests votes. With three of five votes, it becomes the leader of a new term.
    command: python manage.py fault NAME kill etcd-0
  - do: Kill the next leader too.
    see: Three of five members are still a quorum, so writes continue. If one more fails, they stop.
  - do: Restart a member and click it.
    see: It rejoins as a follower, and the leader sends it the log entries that it missed.
    command: python manage.py fault NAME restart etcd-0
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.28", ports: [{containerPort: 80}]}]
