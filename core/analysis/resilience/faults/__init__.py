"""The table of faults. Each has one file, which chooses its targets, and one line in `registry.py`.

Start with: `fault.py`.
"""
