"""The audit log: which requests a policy selects, their events, and the queue to the API server's node.

Start with: `queue.py`.
"""
