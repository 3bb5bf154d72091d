"""Django's database backends for SQLite and PostgreSQL, adapted to many threads and processes.

Start with: `sqlite/base.py`.
"""
