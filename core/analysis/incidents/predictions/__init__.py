"""Estimates the impact of a fault before it is injected, by running a copy of the cluster in another process.

Start with: `forecast.py`.
"""
