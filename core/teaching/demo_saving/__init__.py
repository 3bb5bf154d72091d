"""*Save as demo*: turns an instructor's commands and faults into a demo script.

Start with: `views.py`.
"""
