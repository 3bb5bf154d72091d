"""Seeded cases in which a part of a cluster cannot do its work.

- `cases.py`: the outages and the changes
- `oracle.py`: what an outage left undone
"""
