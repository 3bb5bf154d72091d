# Measured on a real cluster. `python -m tests.support.compare.resilience` replaces this file.
disruption-budget:
  failed: 149
  outage_s: 78
  outage_share: 0.96
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: true
  starts_s: [4]
  stop_s: 0
one-replica:
  failed: 707
  outage_s: 354
  outage_share: 1.0
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: true
  starts_s: [12]
  stop_s: 0
probe-and-hook:
  failed: 26
  outage_s: 45
  outage_share: 0.29
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [11]
  stop_s: 0
stateful-set:
  failed: 790
  outage_s: 396
  outage_share: 1.0
  is_blocked: false
  has_recovered: false
  had_no_ready_pod: true
  starts_s: []
  stop_s: 0
three-replicas:
  failed: 31
  outage_s: 43
  outage_share: 0.36
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [12]
  stop_s: 0
