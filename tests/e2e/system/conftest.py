"""Collects the replay of a real API server's recorded responses."""

from pathlib import Path

import pytest

from tests.support.system import recordings


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Module | None:
    """Collect the replay if the recordings are present. Otherwise `make soak` reports that it did not run."""
    is_named = parent.session.isinitpath(file_path)  # then pytest collects it anyway
    if file_path == recordings.REPLAY and not is_named and recordings.are_there():
        module: pytest.Module = pytest.Module.from_parent(parent, path=file_path)
        return module
    return None
