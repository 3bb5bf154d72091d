"""Runs every reader of a cluster (`readers.py`) on generated states (`states.py`). None may have an internal error."""
