"""Tells open lab pages, through their feed, which of their parts to request again.

Start with: `watcher.py`.
"""
