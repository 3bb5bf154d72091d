"""Analyzes a cluster without changing it.

`whatif.py` repeats a scheduling decision on changed objects, `dry_run.py` records what a control loop would write, and
`watches.py` lists what a component watches.

Start with: `whatif.py`.
"""
