"""sed, the stream editor. `syntax.py` parses a script, and `main.py` runs it.

Start with: `main.py`.
"""
