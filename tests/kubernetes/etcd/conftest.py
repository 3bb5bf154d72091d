"""Fixtures for etcd clusters on the test database."""

from collections.abc import Callable

import pytest

from tests.support.kubernetes.etcd.store import Store


@pytest.fixture
def store() -> Store:
    return Store()


@pytest.fixture
def store_of() -> Callable[[int], Store]:
    return Store
