"""Proposes the goals of a recorded step, and shows goals as checkboxes.

Start with: `rows.py`.
"""
