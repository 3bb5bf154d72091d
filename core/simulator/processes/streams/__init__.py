"""Carries streams between a web process and the worker that drives a cluster's nodes.

Start with: `frames.py`.
"""
