"""The node panel: the machine, its Node object and what runs on it. Start with: `facts.py`."""
