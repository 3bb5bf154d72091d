"""Describes API requests for the panels: one row for each request, with the stages that it passed.

Durations are the virtual time that the client waited. The CPU time on the host is shown only as a footnote.

Start with: `facts.py`.
"""
