"""Tries the usual remedies on copies of an application, and offers those that help as patches.

`candidates.py` applies the remedies of `incidents.fixes` to one workload. `trials.py` runs the faults again,
`ranking.py` compares the failures, and `patches.py` writes the change in the form that fits the input.

Start with: `trials.py`.
"""
