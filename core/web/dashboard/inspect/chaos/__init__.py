"""The panel that lists, starts and stops chaos experiments. Start with: `panel.py`."""
