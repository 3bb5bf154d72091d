"""Explains failed calls. Each explanation checks the current objects, so it ends with the repair.

Start with: `question.py`.
"""
