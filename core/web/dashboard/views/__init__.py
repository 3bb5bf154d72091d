"""The dashboard's pages, and the commands behind its buttons.

Each module serves one page or one group of commands. A command validates its data with `core.web.common.forms`, performs
the action, and returns the fragment that changed.

Start with: `dashboard.py`.
"""
