title: Services, DNS and Ingress
release: 0.5.0
prepare: true
editor: nano
about: Give Pods a stable name and address, repair a Service, and reach your application from outside the cluster.
minutes: 25
concepts: [Service, ClusterIP, DNS, selector, EndpointSlice, NodePort, Ingress]
outcomes:
  - Give Pods one stable name and address with a Service
  - Repair a Service that has no endpoints
  - Publish an application through a node port or an Ingress
misconceptions:
  - belief: The DNS name of a Service resolves to the addresses of its Pods.
    step: dns
  - belief: A Service sends traffic only to the Pods of its Deployment.
    step: predict-label
  - belief: As with docker run -p, only the machine that runs the container opens the port.
    step: predict-node-port
members: 3
workers: 2
layout: terminal
level: application
omit: [etcd, controllers, node-components, node-usage, system-pods]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello, labels: {app: hello}}
spec:
  replicas: 2
  selector: {matchLabels: {app: hello}}
  template:
    metadata: {labels: {app: hello}}
    spec:
      containers: [{name: hello-app, image: "gcr.io/google-samples/hello-app:1.0"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: docs, labels: {app: docs}}
spec:
  replicas: 1
  selector: {matchLabels: {app: docs}}
  template:
    metadata: {labels: {app: docs}}
    spec:
      containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: ["-text=Welcome to the docs"]}]
