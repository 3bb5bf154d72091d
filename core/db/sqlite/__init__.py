"""The database backend for the embedded SQLite file. Start with: `base.py`."""
