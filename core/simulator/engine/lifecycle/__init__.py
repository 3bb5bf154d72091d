"""Suspends and serializes clusters, and reports their status.

`checkpoint.py` copies all rows of a cluster into one value, and back. `servers.py` holds this process's API server for
each cluster, and `kubeconfigs.py` writes the file with which kubectl reaches it.

Start with: `checkpoint.py`.
"""
