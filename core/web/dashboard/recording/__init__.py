"""Writes a period of a cluster as one HTML file that replays it without a server (decision 57).

Start with: `page.py`.
"""
