title: Finding and inspecting objects
release: 0.5.0
prepare: true
editor: nano
namespace: shop
about: Find Pods in other namespaces, recover the log of a crash, and repair a Pod that cannot start.
minutes: 20
concepts: [namespace, label, Event]
outcomes:
  - Find objects in any namespace, and select them by label
  - Read and save the log of a container that crashed
  - Print any field of an object
  - Find out why a Pod does not start, and correct its image
misconceptions:
  - belief: The API server rejects an image that does not exist.
    step: predict-image
members: 1
workers: 2
layout: terminal
level: application
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: shop}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, labels: {tier: frontend}}
spec:
  containers: [{name: server, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Pod
metadata: {name: orders, namespace: shop, labels: {tier: backend}}
spec:
  volumes: [{name: state, emptyDir: {}}]
  containers:
    - name: api
      image: busybox:1.37
      command: [sh, -c, "echo INFO listening; exec sleep infinity"]
    - name: worker
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          echo INFO starting
          if [ -e /state/started ]; then exec sleep infinity; fi
          touch /state/started
          echo FATAL cannot read order 318
          exit 65
      volumeMounts: [{name: state, mountPath: /state}]
---
apiVersion: v1
kind: Pod
metadata: {name: search, namespace: shop, labels: {tier: backend}}
spec:
  containers:
    - name: index
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 80M, --vm-hang, "0"]
---
apiVersion: v1
kind: Namespace
metadata: {name: billing}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: billing}
---
apiVersion: v1
kind: Pod
metadata: {name: invoices, namespace: billing}
spec:
  volumes: [{name: state, emptyDir: {}}]
  containers:
    - {name: proxy, image: "nginx:1.27"}
    - name: mailer
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          echo INFO starting
          if [ -e /state/started ]; then exec sleep infinity; fi
          touch /state/started
          echo FATAL cannot send invoice 742
          exit 69
      volumeMounts: [{name: state, mountPath: /state}]
