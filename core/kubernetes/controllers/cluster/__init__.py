"""Cluster-wide controllers, such as those for namespaces, garbage collection, quotas and ServiceAccounts.

Start with: `namespace.py`.
"""
