"""The content of the text view: the diagram's information as tables and an event log. Start with: `tables.py`."""
