"""Backups of a whole instance: the database, the certificate authority, the secret key and the uploaded labs.

`archive.py` is the file format, `database.py` copies a database, and `operations.py` has `back_up` and `restore`.
Start with: `operations.py`.
"""
