"""Keeps loops that do not end cheap for the host.

Start with: `pacing.py`.
"""
