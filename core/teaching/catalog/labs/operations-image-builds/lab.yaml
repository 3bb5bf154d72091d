title: From a Dockerfile to a Pod
release: 0.5.0
about: Build an image layer by layer, push it to a registry, and find out why a reused tag does not update your Pods.
minutes: 25
prepare: true
editor: nano
concepts: [Dockerfile, layer, build cache, registry, imagePullPolicy, digest]
outcomes:
  - Build an image from a Dockerfile, and read its layers
  - Push an image to a registry, and run it in a Pod
  - Release a new version with a new tag
  - Build a variant with a build argument, and save it as an archive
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
level: application
