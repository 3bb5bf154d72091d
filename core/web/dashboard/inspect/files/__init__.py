"""The file browser of a container: its directories and files, and the layer or volume that each comes from.

Start with: `panel.py`.
"""
