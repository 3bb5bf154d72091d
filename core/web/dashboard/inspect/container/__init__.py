"""The container panel: its process, logs, image layers, mounts, cgroup and system calls.

The API server has none of this. The panel reads it from the node's disk, as you would with `crictl` and `/proc`.

Start with: `facts.py`.
"""
