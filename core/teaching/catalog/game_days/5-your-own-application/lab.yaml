title: Your own application
release: 0.3.0
about: Bring your own manifests, and make them survive a lost node, a drain and two releases.
minutes: 30
concepts: [error budget, readiness probe]
members: 1
workers: 3
profile: realistic
layout: terminal
level: overview
