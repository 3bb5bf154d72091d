"""Prometheus metrics, as pure functions: the text format, and the series of kube-state-metrics.

Each component builds its own families: see `metrics.py` in `core.kubernetes.apiserver.http`, `core.kubernetes.etcd` and
`core.kubernetes.kubelet`.

Start with: `exposition.py`.
"""
