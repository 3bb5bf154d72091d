"""The learning path as data. `topics` reads `topics.yaml`, and `search` finds exercises by its terms.

Start with: `topics.py`.
"""
