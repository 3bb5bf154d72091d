"""The import paths of earlier releases keep working."""

import subprocess
import sys
from importlib import import_module
from types import ModuleType

import pytest

from core.kubernetes.etcd.transaction import Transaction
from core.moved import MOVED, RENAMED, RENAMED_PARAMETERS
from core.moved.aliases import add_aliases
from tests.support.structure.code import ROOT

pytestmark = pytest.mark.consistency


@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_an_old_path_returns_the_moved_module(old, new):
    assert import_module(old if old.startswith("cluster_viz.") else f"core.{old}") is import_module(f"core.{new}")


def test_an_old_path_adds_no_old_name_to_the_test_process():
    assert "Transaction.forget" in RENAMED[Transaction.__module__.removeprefix("core.")]
    import_module("core.kube")
    assert not hasattr(Transaction, "forget")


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


OLD_PROGRAM = """
import django, inspect
from functools import reduce
from importlib import import_module

django.setup()
import core.kubernetes.client  # loaded before the first old path, unlike most other modules
from cluster_viz import paths
from core.client import queue
from core.client.informer import Informer
from core.controllers import replicaset
from core.moved import RENAMED, RENAMED_PARAMETERS

assert queue.__name__ == "core.kubernetes.client.workqueue"
(old,) = (old for old, new in RENAMED["kubernetes.client.informer"].items() if new == "by_index")
assert getattr(Informer, old.removeprefix("Informer.")) is Informer.by_index

assert import_module("core.dashboard.inspect.moment").Moment.__name__ == "ClusterView"

from core.why.rollout import Numbers, numbers_of
from core.why.silence import Barrier, Silence
from core.why.symptoms import Symptom
from core.why.undeleted import Keeper

deployment = {"kind": "Deployment", "spec": {"replicas": 3}, "status": {"readyReplicas": 2, "updatedReplicas": 1}}
assert numbers_of(deployment) == Numbers(want=3, ready=2, updated=1)
stopped = Silence(barrier=Barrier.PROCESS, name="the scheduler", state="stopped", age=None, target="scheduler")
assert stopped.explains(Symptom("Why?", "{subject} waits"), "{silence}").because == "scheduler/"
assert Keeper("controller-manager", "job", "its Job must count it first").loop == "job"

for path, names in RENAMED.items():
    module = import_module(f"core.{path}")
    for old, new in names.items():
        if "." not in old:
            home, _, name = new.rpartition(":")
            assert getattr(module, old) == reduce(getattr, name.split("."), import_module(f"core.{home or path}")), old
        else:
            assert hasattr(module, old.rpartition(".")[0]), (path, old)

for path, functions in RENAMED_PARAMETERS.items():
    for name, renamed in functions.items():
        function = reduce(getattr, name.split("."), import_module(f"core.{path}"))
        assert hasattr(function, "__wrapped__"), (path, name)
        assert set(renamed.values()) <= set(inspect.signature(function).parameters), (path, name)
"""


@pytest.mark.long
@pytest.mark.slow
def test_the_first_old_path_enables_all_old_names():
    subprocess.run([sys.executable, "-c", OLD_PROGRAM], cwd=ROOT, check=True)


def test_an_old_parameter_name_is_passed_on(monkeypatch):
    module = ModuleType("core.example")
    module.pair = lambda view, other: (view, other)
    monkeypatch.setitem(RENAMED_PARAMETERS, "example", {"pair": {"moment": "view"}})
    add_aliases(module)
    assert module.pair(other=2, moment=1) == module.pair(view=1, other=2) == (1, 2)


def test_a_stale_row_is_logged_and_the_other_rows_work(monkeypatch, caplog):
    module = ModuleType("core.example")
    module.show = lambda view: view
    module.Panel = type("Panel", (), {"title": "web"})
    functions = ("deleted", "Deleted.method", "Panel.deleted", "show")
    monkeypatch.setitem(RENAMED_PARAMETERS, "example", {name: {"moment": "view"} for name in functions})
    monkeypatch.setitem(RENAMED, "example", {"Deleted.name": "title", "Panel.name": "title", "draw": "show"})
    add_aliases(module)
    assert (module.draw(moment=1), module.Panel().name) == (1, "web")
    assert [record.args[1] for record in caplog.records] == [*functions[:3], "Deleted.name"]
