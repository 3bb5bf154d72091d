"""Checks a built site: `python -m tests.support.site FOLDER`."""
