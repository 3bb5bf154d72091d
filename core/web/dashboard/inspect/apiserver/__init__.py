"""The API server panel: its state, admission plugins and recent requests. Start with: `facts.py`."""
