"""A pytest plugin that separates `make test` from `make test-system`, which runs the tests marked `system`.

A run without a system test finds only Python and `BASE_PROGRAMS` on its PATH. A test that needs another program and
lacks the marker therefore fails on every machine, not only on a contributor's.
"""

import os
import shutil
import sys
import tempfile
import textwrap
from pathlib import Path

import pytest
from django.conf import settings

from tests.tools.table import BASE_PROGRAMS, TOOLS, system_path

SYSTEM_FIXTURES = {"browser", "real_kubectl"}
"""A test that uses one of these fixtures is a system test without a marker of its own."""

LEFT_OUT = pytest.StashKey[int]()


def pytest_itemcollected(item: pytest.Item) -> None:
    if SYSTEM_FIXTURES.intersection(getattr(item, "fixturenames", ())):
        item.add_marker(pytest.mark.system)


def pytest_deselected(items: list[pytest.Item]) -> None:
    for item in filter(is_system, items):
        item.config.stash[LEFT_OUT] = item.config.stash.get(LEFT_OUT, 0) + 1


def pytest_collection_finish(session: pytest.Session) -> None:
    """Set the PATH, and the settings that were read from the old one."""
    if any(map(is_system, session.items)):
        os.environ["PATH"] = system_path()
    else:
        os.environ["PATH"] = base_path(session.config)
    settings.KUBECTL = shutil.which("kubectl") or ""
    settings.HELM = shutil.which("helm") or ""


def is_system(item: pytest.Item) -> bool:
    return item.get_closest_marker("system") is not None


def base_path(config: pytest.Config) -> str:
    """Return a folder with Python and `BASE_PROGRAMS`, which lasts as long as the run."""
    folder = tempfile.TemporaryDirectory(prefix="cluster-viz-path-")
    config.add_cleanup(folder.cleanup)
    Path(folder.name, "python3").symlink_to(os.path.realpath(sys.executable))
    for program in BASE_PROGRAMS:
        if target := shutil.which(program):
            Path(folder.name, program).symlink_to(target)
    return folder.name


def pytest_sessionfinish(session: pytest.Session) -> None:
    if hasattr(session.config, "workeroutput"):  # under xdist, only the workers collect
        session.config.workeroutput["left_out"] = session.config.stash.get(LEFT_OUT, 0)


def pytest_testnodedown(node) -> None:
    node.config.stash[LEFT_OUT] = getattr(node, "workeroutput", {}).get("left_out", 0)


def pytest_unconfigure(config: pytest.Config) -> None:
    """End the run's output with what it left to `make test-system`."""
    count = config.stash.get(LEFT_OUT, 0)
    if count and "not system" in config.option.markexpr and not hasattr(config, "workeroutput"):
        message = f"Not run: {count} system tests. Each needs one of these: {', '.join(TOOLS)}."
        print(textwrap.fill(message, 100), "To install their tools and run them, use `make test-system`.", sep="\n")
