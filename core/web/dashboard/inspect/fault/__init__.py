"""The fault panel: the prediction before a fault, and the impact report after it. Start with: `facts.py`."""
