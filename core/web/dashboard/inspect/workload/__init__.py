"""The workloads panel: the desired, current and ready replicas of Deployments and other workloads.

Start with: `facts.py`.
"""
