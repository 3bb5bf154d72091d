"""Builds the document that the Application view draws. `model.py` defines it.

Start with: `document.py`.
"""
