"""The parts of the `resilience` command: its arguments, its output files and its text.

Start with: `arguments.py`.
"""
