"""Helpers that need neither Django nor a cluster.

Start with: `kube/resources.py`.
"""
