"""Attributes what the runs have measured to the fields of the manifests. Pure.

`failures.py` splits the runs by workload. `weaknesses.py` is the table of causes, and `fields.py` locates each one in
a manifest. `attribution.py` joins them, and `sentences.py` describes the cost.

Start with: `weaknesses.py`.
"""
