"""The panel for the worker processes: which process drives which cluster.

These processes are real, not simulated. The commands that the panel shows kill processes on the host.

Start with: `facts.py`.
"""
