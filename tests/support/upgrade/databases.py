"""Replaces the test database with another SQLite file."""

from contextlib import contextmanager

from django.db import connections


@contextmanager
def default_database(path):
    """Use the SQLite file at `path` in place of the test database."""
    original = connections["default"]
    connections["default"] = type(original)(original.settings_dict | {"NAME": str(path)}, "default")
    try:
        yield
    finally:
        connections["default"].close()
        connections["default"] = original
