"""The panel next to the terminal: commands to try, and how to use your own kubectl. Start with: `panel.py`."""
