title: Node autoscaling
release: 0.5.0
about: Let the cluster add nodes as the load rises, and find out what keeps it from removing them.
minutes: 20
prepare: true
editor: nano
concepts: [node pool, cluster autoscaler, HorizontalPodAutoscaler, PodDisruptionBudget]
outcomes:
  - Let the number of Pods and nodes follow the load
  - Find out why no node is coming for a pending Pod
  - Find out what keeps an idle node in the cluster
misconceptions:
  - belief: The cluster autoscaler adds a node when the CPU usage of the nodes is high.
    step: predict-busy
  - belief: The cluster autoscaler removes every node that is almost idle.
    step: predict-idle
members: 1
workers: 1
autoscale: "1:2"
profile: classroom
layout: terminal
level: components
highlight: [object/nodepools.cloud.cluster-viz.dev/worker]
omit: [etcd, apiserver, scheduler, controllers, node-components, system-pods]
---
apiVersion: cloud.cluster-viz.dev/v1
kind: NodePool
metadata: {name: worker}
spec:
  replicas: 1
  minSize: 1
  maxSize: 2
  template: {startupSeconds: 15}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cluster-autoscaler, namespace: kube-system}
data:
  scan-interval: 5s
  scale-down-unneeded-time: 15s
  scale-down-delay-after-add: 15s
---
apiVersion: v1
kind: ConfigMap
metadata: {name: image.photos}
data:
  image.toml: |
    ports = [80]
    queue = 64
    responses = [{ cpu = "100ms" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: photos}
spec:
  selector: {matchLabels: {app: photos}}
  template:
    metadata: {labels: {app: photos}}
    spec:
      containers:
        - name: photos
          image: example.com/photos:1.0
          resources: {requests: {cpu: 1500m}}
---
apiVersion: v1
kind: Service
metadata:
  name: photos
  annotations: {cluster-viz.dev/users: "5"}
spec:
  selector: {app: photos}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata:
      labels: {app: cache}
      annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}
    spec:
      containers:
        - name: redis
          image: redis:7
          resources: {requests: {cpu: 900m}}
