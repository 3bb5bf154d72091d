"""Controllers that keep Pods running, such as those for ReplicaSets, Deployments, StatefulSets and DaemonSets.

Start with: `replicaset.py`.
"""
