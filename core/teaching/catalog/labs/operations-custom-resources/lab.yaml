title: Custom resources and operators
release: 0.5.0
about: Add a kind of your own to the Kubernetes API, give it validation rules, and write the controller that acts on it.
minutes: 35
prepare: true
editor: nano
concepts: [CustomResourceDefinition, operator, reconcile, owner reference, finalizer]
outcomes:
  - Add a kind to the API with a CustomResourceDefinition
  - Validate its objects with a schema
  - Write a controller that acts on them
  - Finish a deletion that a finalizer blocks
misconceptions:
  - belief: A CustomResourceDefinition makes the cluster do something.
    step: predict-website
members: 1
workers: 2
profile: classroom
layout: terminal
level: application
