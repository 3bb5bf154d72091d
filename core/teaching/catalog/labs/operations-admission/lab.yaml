title: Pod Security and admission policies
release: 0.5.0
about: Make a namespace reject unsafe Pods, and write rules of your own that check and change requests.
minutes: 30
prepare: true
editor: nano
concepts: [admission controller, Pod Security, ValidatingAdmissionPolicy, MutatingAdmissionPolicy, CEL]
outcomes:
  - Enforce a Pod Security level in a namespace
  - Harden a container with a security context
  - Reject requests with a policy of your own
  - Change new objects with a mutating policy
misconceptions:
  - belief: Enforcing a Pod Security level stops the Pods that violate it.
    step: predict-running
  - belief: If the API server accepts a Deployment, it also accepts its Pods.
    step: predict-deployment
  - belief: A policy takes effect as soon as it exists.
    step: predict-unbound
members: 1
workers: 2
layout: terminal
level: application
---
apiVersion: v1
kind: Pod
metadata: {name: debug}
spec:
  containers: [{name: shell, image: "busybox:1.36", command: [sleep, infinity], securityContext: {privileged: true}}]
