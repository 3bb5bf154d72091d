"""Lessons and classes: labs, drills, exams, grades and campus logins.

Start with: `labs/kinds.py`.
"""
