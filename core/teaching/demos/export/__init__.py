"""Exports a demo as one HTML file that plays it without a server (decision 90).

Start with: `page.py`.
"""
