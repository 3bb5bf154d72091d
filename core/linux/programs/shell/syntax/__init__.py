"""Parses shell scripts into trees. Nothing here makes a system call.

Start with: `tree.py`.
"""
