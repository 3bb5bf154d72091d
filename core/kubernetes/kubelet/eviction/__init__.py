"""Node-pressure eviction: the kubelet reports the pressure, reclaims unused resources, and then evicts Pods one at a
time.

`thresholds.py` detects the pressure, `reclaiming.py` frees resources, and `ranking.py` orders the Pods. The check runs
every ten seconds, and only if something on the node can cause pressure.

Start with: `manager.py`.
"""
