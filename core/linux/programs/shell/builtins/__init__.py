"""The commands that the shell runs itself.

Start with: `table.py`.
"""
