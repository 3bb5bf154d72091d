"""Controllers that bind claims to volumes, attach volumes to nodes, and protect both while they are in use.

The CSI driver in `core.kubernetes.cloud.csi` creates and attaches the disks themselves.

Start with: `binder.py`.
"""
