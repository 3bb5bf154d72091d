"""The database backend for PostgreSQL. Django loads `base.py`."""
