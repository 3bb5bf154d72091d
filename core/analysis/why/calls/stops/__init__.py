"""Explains a call by the `Stop` that the simulator recorded, and checks whether it would stop the call again.

Start with: `table.py`.
"""
