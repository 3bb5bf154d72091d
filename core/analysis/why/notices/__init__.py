"""Finds what a user wrote that has no effect, such as a volume that a claim has passed over.

A notice is neither a problem nor an incident, so `detect` never reads this package. Each kind is one row of `table.py`.

Start with: `table.py`.
"""
