"""Adds the incident report to the live feed.

Start with: `reporter.py`.
"""
