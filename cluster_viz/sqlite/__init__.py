"""The database backend for the embedded SQLite file."""
