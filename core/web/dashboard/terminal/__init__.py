"""The WebSockets of the page's terminal. `core.terminal.workstation` runs the shell.

Start with: `workstation.py`.
"""
