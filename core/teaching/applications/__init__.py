"""Opens your own manifests as an ordinary, running cluster.

Start with: `opening.py`.
"""
