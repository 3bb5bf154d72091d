"""The cache of generated methods changes nothing about a dataclass, whatever state its file is in."""

import dataclasses
import sys

import pytest

from cluster_viz import dataclass_cache


@pytest.fixture
def path(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    return tmp_path / "cache.methods"


def define(path, name="x", default=1):
    dataclass_cache.start(path)
    try:
        return dataclasses.make_dataclass("Point", [(name, int, default)], frozen=True, slots=True)
    finally:
        dataclass_cache.stop()


def test_a_second_start_compiles_nothing_and_shares_no_defaults(path, monkeypatch):
    first = define(path)
    monkeypatch.setattr(dataclass_cache, "compile", lambda *_: pytest.fail("compiled again"), raising=False)
    second = define(path, default=2)
    assert path.exists()
    assert (first().x, repr(second())) == (1, "Point(x=2)")
    assert second(1) == second(1) != first(1)
    with pytest.raises(dataclasses.FrozenInstanceError):
        second().x = 3
    assert "exec" not in vars(dataclasses)


def test_a_changed_class_replaces_its_entries(path):
    define(path, "earlier")
    assert define(path, "later")(later=5).later == 5
    assert b"earlier" not in path.read_bytes()


@pytest.mark.parametrize("length", [0, 2, 4, 100])
def test_a_truncated_file_is_written_again(path, length):
    define(path)
    path.write_bytes(path.read_bytes()[:length])
    assert define(path)().x == 1
    assert path.stat().st_size > length


def test_nothing_is_written_where_python_writes_no_bytecode(path, monkeypatch):
    assert define(path.parent / "missing" / path.name)().x == 1
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    assert define(path)().x == 1
    assert not list(path.parent.iterdir())
