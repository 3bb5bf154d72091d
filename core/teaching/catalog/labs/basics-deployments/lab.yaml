title: Deployments and rolling updates
release: 0.5.0
prepare: true
editor: nano
about: Keep several copies of an application running, scale it, release a new version, and go back.
minutes: 20
concepts: [Deployment, replica, desired state, ReplicaSet, rolling update, rollback]
outcomes:
  - Run several replicas of an application with a Deployment
  - Scale it, with a command or from its manifest
  - Roll out a new version, and roll it back
misconceptions:
  - belief: A deleted Pod of a Deployment comes back under the same name.
    step: predict-delete
  - belief: Like docker run, each kubectl apply starts more containers.
    step: predict-apply
  - belief: An update changes the image inside the running Pods.
    step: predict-update
members: 3
workers: 2
layout: terminal
level: components
focus: [object/deployments.apps/default/hello, object/replicasets.apps/default/hello-*]
highlight: [object/deployments.apps/default/hello]
omit: [etcd, apiserver, scheduler, node-components, node-usage, system-pods]
