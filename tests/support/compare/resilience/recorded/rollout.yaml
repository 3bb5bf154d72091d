# Measured on a real cluster. `python -m tests.support.compare.resilience` replaces this file.
disruption-budget:
  failed: 153
  outage_s: 79
  outage_share: 0.97
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: true
  starts_s: [41]
  stop_s: 35
one-replica:
  failed: 6
  outage_s: 5
  outage_share: 0.6
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [72]
  stop_s: 0
probe-and-hook:
  failed: 0
  outage_s: 0
  outage_share: 0.0
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [73, 37, 38]
  stop_s: 0
stateful-set:
  failed: 156
  outage_s: 81
  outage_share: 0.97
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: true
  starts_s: [22]
  stop_s: 27
three-replicas:
  failed: 2
  outage_s: 2
  outage_share: 0.5
  is_blocked: false
  has_recovered: true
  had_no_ready_pod: false
  starts_s: [74, 41, 26]
  stop_s: 0
