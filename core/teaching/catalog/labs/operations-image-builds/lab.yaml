title: From a Dockerfile to a Pod
release: 0.5.0
about: Build an image layer by layer, push it to a registry, and find out why a reused tag does not update your Pods.
minutes: 25
prepare: true
editor: nano
concepts: [Dockerfile, layer, build cache, registry, imagePullPolicy, digest]
misconceptions:
  - belief: Deleting a file in a later step makes an image smaller.
    step: layers
  - belief: The cluster can run any image that you have built.
    step: predict-unpushed
  - belief: After a push, new Pods always get the new image.
    step: predict-tag
members: 3
workers: 1
layout: terminal
level: overview
