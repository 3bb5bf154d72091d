"""The panel that lists all objects by kind, including those that the diagram omits. Start with: `facts.py`."""
