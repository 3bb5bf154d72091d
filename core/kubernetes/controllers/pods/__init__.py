"""Pod garbage collection, and the helpers with which controllers adopt, classify, create and delete Pods.

Start with: `podstate.py`.
"""
