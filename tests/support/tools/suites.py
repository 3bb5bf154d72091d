"""A pytest plugin that completes the markers, orders the tests, and chooses the number of workers."""

import pytest

from tests.support.tools import workers

SYSTEM_FIXTURES = {"browser", "real_kubectl"}
"""A test that uses one of these fixtures is a system test without a marker of its own."""


def is_system(item: pytest.Item) -> bool:
    return item.get_closest_marker("system") is not None


@pytest.hookimpl(tryfirst=True, optionalhook=True)
def pytest_xdist_auto_num_workers() -> int:
    """Resolve `-n auto`. A spare worker uses the time in which the others wait for a server or a browser."""
    return workers.worker_count(spare=1)


def pytest_itemcollected(item: pytest.Item) -> None:
    if SYSTEM_FIXTURES.intersection(getattr(item, "fixturenames", ())):
        item.add_marker(pytest.mark.system)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Start with the files that have system tests. They take longest, and no worker should end alone with one."""
    system_files = {item.path for item in items if is_system(item)}
    items.sort(key=lambda item: (item.path not in system_files, item.path))
