title: Helm
release: 0.3.0
about: Install a chart, break the release with two upgrades, and roll it back.
minutes: 15
concepts: [chart, values, release, rollback]
misconceptions:
  - belief: An upgrade keeps the values that you set earlier.
    step: predict-values
requires: [helm]
members: 1
workers: 2
profile: classroom
layout: terminal
level: overview
