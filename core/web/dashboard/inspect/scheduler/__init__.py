"""The scheduler panel: the pending Pods and the most recent decisions. Start with: `facts.py`."""
