"""A pytest plugin that sets the PATH of the tests.

A run without a system test finds only Python and `BASE_PROGRAMS` on its PATH. A test that needs another program and
lacks the marker therefore fails on every machine, not only on a contributor's.
"""

import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import nullcontext
from pathlib import Path

import pytest
from django.conf import settings
from django.test import override_settings

from tests.support.tools.suites import is_system
from tests.support.tools.table import BASE_PROGRAMS, system_path


def pytest_collection_finish(session: pytest.Session) -> None:
    """Set the PATH, and the settings that were read from the old one."""
    if any(map(is_system, session.items)):
        os.environ["PATH"] = system_path()
    else:
        os.environ["PATH"] = base_path(session.config)
    settings.KUBECTL = shutil.which("kubectl") or ""
    settings.HELM = shutil.which("helm") or ""


@pytest.fixture(autouse=True)
def only_built_in_clients(request: pytest.FixtureRequest) -> Iterator[None]:
    """Hide kubectl and Helm from an unmarked test in a run with system tests. They would contact the default API port."""
    must_hide = (settings.KUBECTL or settings.HELM) and not is_system(request.node)
    with override_settings(KUBECTL="", HELM="") if must_hide else nullcontext():
        yield


def base_path(config: pytest.Config) -> str:
    """Return a folder with Python and `BASE_PROGRAMS`, which lasts as long as the run."""
    folder = tempfile.TemporaryDirectory(prefix="cluster-viz-path-")
    config.add_cleanup(folder.cleanup)
    Path(folder.name, "python3").symlink_to(os.path.realpath(sys.executable))
    for program in BASE_PROGRAMS:
        if target := shutil.which(program):
            Path(folder.name, program).symlink_to(target)
    return folder.name
