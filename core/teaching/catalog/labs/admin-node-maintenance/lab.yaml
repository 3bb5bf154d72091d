title: Node maintenance
release: 0.5.0
about: Drain a node, and let a PodDisruptionBudget stop a drain that would cause an outage.
minutes: 17
prepare: true
editor: nano
concepts: [cordon, drain, eviction, PodDisruptionBudget]
outcomes:
  - Cordon and drain a node, and return it to service
  - Tell which Pods and files a drain loses
  - Keep an application available with a PodDisruptionBudget
  - Find out why a drain does not finish
misconceptions:
  - belief: A drain evicts a Pod only if another node has room for it.
    step: predict-drain
members: 1
workers: 2
profile: classroom
layout: terminal
level: components
omit: [etcd, apiserver, scheduler, controllers, node-components, node-usage, system-pods]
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
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 8, periodSeconds: 4}
          volumeMounts: [{name: cache, mountPath: /var/cache/nginx}]
      volumes: [{name: cache, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: agent, image: "busybox:1.36", command: [sleep, infinity]}]
---
apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  nodeName: worker-1
  containers: [{name: nginx, image: "nginx:1.27"}]
