"""Controllers that monitor nodes, assign their Pod CIDRs, and evict Pods from tainted nodes.

Start with: `nodelifecycle.py`.
"""
