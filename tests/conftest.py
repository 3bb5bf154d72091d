"""Options of the test run, and the running instance that the slow tests share."""

import atexit
import gc
import sys
import time
from collections.abc import Iterator
from unittest.mock import patch

import pytest
from django.db import connection, connections
from django.db.models.signals import post_migrate
from hypothesis import given, settings, strategies
from hypothesis.internal.conjecture import providers
from playwright.sync_api import expect

from cluster_viz.cli import START_GC_THRESHOLD
from core.lib.instance.frame_stack import call_with_reserve
from core.lib.instance.public import EMBED_ORIGINS
from core.lib.kube.unreadable import guard
from core.simulator.engine import memory
from core.simulator.engine.clock import WallClock
from tests.support.chromium import PATIENCE
from tests.support.machine import Machine
from tests.support.ports import free_port
from tests.support.tools.database import cached_migrations
from tests.support.wall_clock import ManualWallClock, stop_wall_clock
from tests.support.web.dashboard.live_demo import create_demo

pytest_plugins = [
    "tests.support.tools.suites",
    "tests.support.tools.search_path",
    "tests.support.simulator.engine.resync_plugin",
]

# Every run tries the same examples. How long one takes only shows how busy the machine is.
settings.register_profile("shared", deadline=None, derandomize=True, database=None)
settings.load_profile("shared")
# Hypothesis would parse each of our imported modules for constants. The examples would then depend on the selected tests.
patch.object(providers, "is_local_module_file", lambda path: False).start()

expect.set_options(timeout=PATIENCE)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--rewrite", action="store_true", help="write the real output into the scenario transcripts")


@pytest.hookimpl(tryfirst=True)
def pytest_cmdline_main(config: pytest.Config) -> int:
    """Reserve memory for the call stack, as the product's processes do."""
    run = config.pluginmanager.subset_hook_caller("pytest_cmdline_main", remove_plugins=[sys.modules[__name__]])
    return call_with_reserve(lambda: run(config=config))


def pytest_sessionstart() -> None:
    """Collecting the tests leaves little garbage, so search for it rarely."""
    gc.set_threshold(START_GC_THRESHOLD)


@pytest.hookimpl(tryfirst=True)
def pytest_collection() -> None:
    """Let Hypothesis register its generator before `gc.freeze` hides the references to it, which causes a warning."""
    given(strategies.none())(lambda _: None)()


def pytest_collection_finish() -> None:
    """Manage memory as the workers do."""
    memory.configure()


def pytest_unconfigure() -> None:
    """Close the remaining database connections after the thread pools have ended, or Python 3.13 warns of each."""
    atexit.register(connections.close_all)
    atexit.register(gc.collect)


@pytest.fixture
def rewrite(request: pytest.FixtureRequest) -> bool:
    return bool(request.config.getoption("--rewrite"))


@pytest.fixture(autouse=True)
def no_cached_api_servers() -> None:
    """A process caches API servers by cluster id and name, and tests reuse both."""
    from core.simulator.engine.lifecycle import servers
    from core.terminal.kubectl import client

    servers._servers.clear()
    client._directory._entries.clear()


@pytest.fixture(scope="session", autouse=True)
def no_background_wakeups() -> Iterator[None]:
    """The test process has no Redis, so these threads would log a warning during whichever test runs later."""
    with (
        patch("core.simulator.processes.wakeups.on_commit", autospec=True),
        patch("core.simulator.processes.tasks.timers", autospec=True),
    ):
        yield


@pytest.fixture(autouse=True)
def machine_clock() -> Iterator[None]:
    """Start each test on the machine's clock, even if an earlier test or a shared fixture has stopped it."""
    WallClock.source = time.time
    yield
    WallClock.source = time.time


@pytest.fixture
def lenient_guard(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the guard mark an unreadable object, as in the product. In every other test, it raises the exception."""
    monkeypatch.setattr(guard, "is_strict", False)
    monkeypatch.setattr(guard, "logged", {})


@pytest.fixture
def wall_clock() -> ManualWallClock:
    return stop_wall_clock()


@pytest.fixture(scope="session")
def django_db_keepdb(django_db_keepdb: bool) -> bool:
    """Make Django use the file that `cached_migrations` has copied. It is deleted with the run's data folder."""
    return django_db_keepdb or connection.vendor == "sqlite"


@pytest.fixture(scope="session")
def django_db_setup(request: pytest.FixtureRequest, django_db_modify_db_settings: None) -> None:
    with cached_migrations():
        request.getfixturevalue("django_db_setup")  # that of pytest-django
    # Otherwise, Django writes all its permissions again whenever it empties the tables: a quarter of a test's time.
    post_migrate.receivers.clear()
    post_migrate.sender_receivers_cache.clear()


@pytest.fixture
def permissions(django_db_setup: None) -> Iterator[None]:
    """Let `migrate` create permissions again, which `django_db_setup` has turned off."""
    from django.contrib.auth.management import create_permissions

    post_migrate.connect(create_permissions)
    yield
    post_migrate.disconnect(create_permissions)


@pytest.fixture(scope="session")
def instance() -> Iterator[Machine]:
    """One running instance for each test worker. Tests use it through `machine` or `empty_machine`."""
    embedding_site = {
        EMBED_ORIGINS: f"http://localhost:{free_port()}"
    }  # tests/web/dashboard/test_embedding.py serves it
    fetching = {"CLUSTER_VIZ_FETCH": f"https://files.test/=http://127.0.0.1:{free_port()}/"}
    with Machine("--no-demo", environment=embedding_site | fetching) as started:
        yield started


@pytest.fixture(scope="module")
def empty_machine(instance: Machine) -> Iterator[Machine]:
    """The shared instance without clusters. The clusters that a file's tests create are deleted afterwards."""
    yield instance
    instance.delete_clusters()


@pytest.fixture
def new_machine() -> Iterator[Machine]:
    """An instance with the cluster `demo`, for a new learner. The shared one keeps the progress and exams of other tests."""
    with Machine() as started:
        yield started


@pytest.fixture(scope="module")
def machine(empty_machine: Machine) -> Machine:
    """The shared instance with a new cluster `demo`."""
    create_demo(empty_machine)
    return empty_machine
