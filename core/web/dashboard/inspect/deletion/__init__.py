"""The confirmation panel for deleting an object, which lists its dependents. Start with: `facts.py`."""
