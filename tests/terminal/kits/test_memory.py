"""Small input does not take much memory."""

import tracemalloc
from contextlib import contextmanager

import pytest

from core.terminal.kits import folders
from core.terminal.kits.charts import read_metadata
from core.terminal.kits.entries import BadFiles
from core.terminal.kubectl.helm.repositories import table
from tests.support.terminal.kits.course import COURSE, kit_of

pytestmark = pytest.mark.quick


@contextmanager
def at_most(mebibytes):
    tracemalloc.start()
    try:
        yield
        assert tracemalloc.get_traced_memory()[1] < mebibytes << 20
    finally:
        tracemalloc.stop()


def test_a_url_with_many_directories():
    kit = kit_of(COURSE)
    with at_most(20):
        assert kit.path_of("https://example.com" + "/a" * 10_000) is None


def test_a_folder_with_too_many_directories(monkeypatch):
    monkeypatch.setattr(folders, "FILES_MAX", 100)
    paths = [f"{number:0200}" + "/directory" * 39 for number in range(4000)]
    with at_most(20), pytest.raises(BadFiles, match="too large"):
        folders.check_paths(paths)


def test_a_helm_table_with_one_long_cell():
    assert len(table([["a" * 30_000], *[["b"]] * 1000])) < 1 << 20


def test_helm_metadata_with_aliases_is_invalid():
    assert read_metadata(b"a: &x '*'\nb: [*x, *x]") == {}
    assert read_metadata(b"a: '*'") == {"a": "*"}
