"""Builds the document that the Application view draws. `model.py` defines it, and `document.py` lists the steps."""
