"""Prometheus metrics, as pure functions: the text format, and the series of kube-state-metrics.

Each component builds its own families: see `metrics.py` in `core.apiserver.http`, `core.etcd` and `core.kubelet`.

May import: `kube`. Start with: `exposition.py`.
"""
