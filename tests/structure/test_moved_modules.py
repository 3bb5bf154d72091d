"""The import paths of earlier releases keep working."""

from functools import reduce
from importlib import import_module

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.moved import MOVED, RENAMED
from tests.structure.code import ROOT


@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_an_old_path_returns_the_moved_module(old, new):
    assert import_module(old if old.startswith("cluster_viz.") else f"core.{old}") is import_module(f"core.{new}")


@pytest.mark.parametrize(("path", "names"), RENAMED.items())
def test_an_old_path_has_the_old_names(path, names):
    import_module("core.kube")
    module = import_module(f"core.{path}")
    for old, new in names.items():
        if "." not in old:
            home, _, name = new.rpartition(":")
            assert getattr(module, old) == reduce(getattr, name.split("."), import_module(f"core.{home or path}"))


def test_the_read_model_keeps_its_documented_name():
    assert import_module("core.dashboard.inspect.moment").Moment is ClusterView


def test_a_module_of_a_moved_package_is_not_loaded_twice():
    assert import_module("core.dashboard.kubectl.manifest.applying") is import_module(
        "core.terminal.kubectl.manifest.applying"
    )


@pytest.mark.parametrize("path", ["core.engine.missing", "core.dashboard.kubectl.missing"])
def test_a_path_that_never_existed_is_not_found(path):
    with pytest.raises(ModuleNotFoundError, match=path):
        import_module(path)


def test_no_alias_hides_a_module():
    paths = [ROOT / "core" / old.replace(".", "/") for old in MOVED]
    assert [path for path in paths if path.with_suffix(".py").exists() or (path / "__init__.py").exists()] == []
