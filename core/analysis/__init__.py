"""Reads a cluster and explains it: its state, its problems, their causes and its resilience.

Start with: `readmodel/cluster_view.py`.
"""
