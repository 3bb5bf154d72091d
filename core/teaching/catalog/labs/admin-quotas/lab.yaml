title: Quotas and priorities
release: 0.5.0
about: Limit what a namespace can request, and decide which Pod runs when a node is full.
minutes: 17
prepare: true
editor: nano
concepts: [ResourceQuota, LimitRange, PriorityClass, preemption]
outcomes:
  - Limit what a namespace can request with a ResourceQuota
  - Give containers default requests and limits
  - Find out why a Deployment gets no Pods under a quota
  - Get an important Pod onto a full node
misconceptions:
  - belief: A Pod without requests always fits in a quota.
    step: predict-quota
members: 1
workers: 1
profile: classroom
layout: terminal
level: application
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports, namespace: shop}
spec:
  selector: {matchLabels: {app: reports}}
  template:
    metadata: {labels: {app: reports}}
    spec:
      terminationGracePeriodSeconds: 3
      containers:
        - name: reports
          image: busybox:1.36
          command: [sleep, infinity]
          resources: {requests: {cpu: 2600m}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: checkout}}
  template:
    metadata: {labels: {app: checkout}}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          resources: {requests: {cpu: 2200m}}
