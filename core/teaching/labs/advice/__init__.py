"""What an open goal of a lab has found. Nothing here decides whether a step passes.

Start with: `advisor.py`, which chooses among the results of the other modules.
"""
