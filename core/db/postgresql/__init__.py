"""The database backend for PostgreSQL. Start with: `base.py`."""
