"""The workstation's `git`: clones the repositories of the course kit, and compares a clone with it.

A kit has files but no history, so there are no commits. Start with: `main.py`.
"""
