"""The wall time and the database thread of the API's ASGI application."""

from collections.abc import Iterator
from concurrent.futures import Executor, ThreadPoolExecutor

import pytest
from django.db import connection

WALL = 1_800_000_000.0


@pytest.fixture
def threads() -> Iterator[Executor]:
    """One thread for everything: the in-memory database of the tests knows no concurrent writers."""
    executor = ThreadPoolExecutor(1)
    yield executor
    executor.submit(lambda: connection.close()).result()
    executor.shutdown()
