"""A pytest plugin that fails a test if a resync has revealed a missing wake-up in one of its clusters."""

from collections.abc import Generator, Iterator

import pytest

from tests.support.simulator.engine.resync import observing_resyncs, take_missing_wake_ups

ADVICE = "A watch or a timer is missing. See 'Missing wake-ups' in docs/internals/test-reference.md."


@pytest.fixture(scope="session", autouse=True)
def observed_resyncs() -> Iterator[None]:
    with observing_resyncs():
        yield


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call() -> Generator[None]:
    """Fail after the test, because the engine catches the exceptions of control loops."""
    try:
        return (yield)
    finally:
        if found := take_missing_wake_ups():
            pytest.fail("\n".join([*map(str, found), ADVICE]), pytrace=False)
