"""The Service panel: its endpoints, and the rules that forward its cluster IP to them. Start with: `facts.py`."""
