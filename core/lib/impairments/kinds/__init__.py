"""One file for each kind of impairment. Start with: `delay.py`."""
