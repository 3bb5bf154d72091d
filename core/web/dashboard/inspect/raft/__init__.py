"""The panel in which you run Raft by hand. Start with: `panel.py`."""
