"""The components of a cluster, from etcd to the kubelet.

Start with: `controllers/workloads/replicaset.py`.
"""
