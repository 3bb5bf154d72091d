"""The path of the tests that run only on PostgreSQL."""

ONLY_ON_POSTGRESQL = "tests/e2e/system/postgres_locks.py"
