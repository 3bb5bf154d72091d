"""The history panel of an object: the writer of each line, and the difference between any two versions.

Start with: `blame.py`.
"""
