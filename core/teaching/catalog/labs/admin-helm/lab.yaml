title: Helm
release: 0.5.0
about: Install a chart, break the release with two upgrades, and roll it back.
minutes: 20
namespace: shop
concepts: [chart, values, release, rollback]
outcomes:
  - Install a chart with your own values
  - Upgrade a release without losing its values
  - Roll back a broken release, and uninstall one
misconceptions:
  - belief: An upgrade keeps the values that you set earlier.
    step: predict-values
requires: [helm]
members: 1
workers: 2
profile: classroom
layout: terminal
level: application
focus: [object/secrets/shop/sh.helm.release.v1.site.*#, object/deployments.apps/shop/site#replicas+image, service/shop/site#, pod/shop/site-*#]
omit: [etcd, controllers, node-components, node-usage, system-pods]
