"""Analyzes a cluster without changing it.

`whatif.py` repeats a scheduling decision on changed objects, and `watches.py` lists what a component watches.

Start with: `whatif.py`.
"""
