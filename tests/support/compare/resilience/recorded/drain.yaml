# Measured on a real cluster. `python -m tests.support.compare.resilience` replaces this file.
disruption-budget:
  failed: 0
  outage_s: 0
  outage_share: 0.0
  is_blocked: true
  has_recovered: true
  had_no_ready_pod: false
  starts_s: []
  stop_s: 0
one-replica:
  failed: 94
  outage_s: 50
  outage_share: 0.95
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: true
  starts_s: [52]
  stop_s: 0
probe-and-hook:
  failed: 0
  outage_s: 0
  outage_share: 0.0
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [56]
  stop_s: 0
stateful-set:
  failed: 180
  outage_s: 91
  outage_share: 0.99
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: true
  starts_s: [21]
  stop_s: 45
three-replicas:
  failed: 1
  outage_s: 1
  outage_share: 0.5
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [56]
  stop_s: 0
