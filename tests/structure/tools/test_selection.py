"""CI runs the required files, and fills its budget in the same way each time."""

from fnmatch import filter as matching
from types import SimpleNamespace

import pytest

from tests.support.tools import durations, selection, suites

UPGRADE = "tests/e2e/upgrade/test_files.py"
COSTS = {f"tests/a/test_{number}.py": 10 for number in range(30)} | {UPGRADE: 49, "tests/a/test_cheap.py": 1}


@pytest.mark.parametrize("pattern", [pattern for patterns in selection.REQUIRED.values() for pattern in patterns])
def test_each_required_pattern_matches_a_file(pattern):
    recorded = [file for files in durations.read().values() for file in files]
    assert any((durations.ROOT / file).exists() for file in matching(recorded, f"tests/{pattern}"))


def test_required_and_cheap_files_run_without_a_budget():
    assert selection.select(COSTS, list(COSTS), "a", 0) == {UPGRADE: "required", "tests/a/test_cheap.py": "cheap"}


def test_near_files_and_the_draw_share_the_budget():
    reasons = selection.select(COSTS, list(COSTS), "a", 150)
    assert sum(COSTS[file] for file in reasons) == 150
    assert [file for file in reasons if reasons[file].startswith("near")] == list(COSTS)[:6]
    assert list(reasons.values()).count("drawn") == 4


def test_only_the_commit_changes_the_draw():
    first = selection.select(COSTS, [], "a", 150)
    assert selection.select(dict(reversed(COSTS.items())), [], "a", 150) == first
    assert selection.select(COSTS, [], "b", 150) != first


def test_the_budget_lets_each_file_be_drawn():
    costs = selection.costs_after_make_test()
    always = selection.select(costs, [], "", 0)
    remaining = selection.BUDGET_SECONDS - sum(costs[file] for file in always)
    assert max(costs[file] for file in costs.keys() - always.keys()) <= remaining * (1 - selection.NEAR_SHARE)


@pytest.mark.parametrize("file", sorted(selection.NEVER))
@pytest.mark.system  # it needs Git
def test_the_costliest_files_are_never_selected(file):
    assert (selection.ROOT / file).exists()
    assert file in selection.left_out() - selection.selected().keys()


def test_nearest_files_come_first():
    sources = {
        "tests/lib/kube/test_changed.py": "",
        "tests/kubernetes/apiserver/http/test_importing.py": "from core.kubernetes.etcd import (\n    log,\n    store,\n)",
        "tests/kubernetes/apiserver/http/test_object_view.py": "",
        "tests/kubernetes/etcd/test_package.py": "",
        "tests/web/dashboard/test_clicks.py": "",
        "tests/kubernetes/proxy/test_unrelated.py": "from core.kubernetes.etcd.log import Entry",
    }
    changes = ["core/kubernetes/etcd/store.py", "static/js/object-view.js", "tests/lib/kube/test_changed.py"]
    assert selection.near_files(sources, changes) == list(sources)[:-1]


def test_ci_always_runs_the_cheap_files_that_make_test_leaves_out(monkeypatch):
    recorded = durations.read()["python"]
    monkeypatch.setattr(selection, "left_out", recorded.keys)
    config = SimpleNamespace(rootpath=durations.ROOT, option=SimpleNamespace(selected=True, suite="long"))
    collected = {file for file in recorded if not suites.pytest_ignore_collect(durations.ROOT / file, config)}
    cheap = {file for file, cost in recorded.items() if cost <= selection.CHEAP_SECONDS}
    assert collected == cheap - durations.files_of_make_test(recorded) != set()
