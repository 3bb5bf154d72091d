"""A task's field `instead` reports a likely mistake. `test_catalogue.py` checks that no solution gets a report."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from core.lib.kube import unreadable
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.steps import ActStep
from core.teaching.labs import step_state
from core.teaching.labs.feedback import without_answers
from tests.support.soak import sweep
from tests.support.teaching.labs.catalog import shared_lab
from tests.support.teaching.labs.detour_feedback import read_detours, report
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

FILES = sorted(Path(__file__).with_name("deviations").glob("*.yaml"))
DETOURS = [detour for path in FILES for detour in read_detours(path)]
PLAYED = sweep(DETOURS, [detour for detour in DETOURS if detour.lab == "intro-how-kubernetes-works"][:3])

HAS_DEPLOYMENT = "objects.deployments.size() == 1"
BARE_POD = {"that": "objects.pods.exists(p, !has(p.metadata.ownerReferences))", "say": "Nothing manages your Pod."}
RUN = "kubectl run web --image=nginx"


def test_an_entry_replaces_the_feedback_while_it_holds(tmp_path):
    with played(write_steps(tmp_path, task(HAS_DEPLOYMENT, instead=[BARE_POD]))) as player:
        assert shown(player) == "open"
        assert shown(player, RUN) == "open | Nothing manages your Pod."
        graded = without_answers(step_state.judge(player.session).verdict)
        assert graded.findings[0].deviation == BARE_POD["say"]
        assert "manages" not in shown(player, "kubectl delete pod web", "run 5s")


def test_an_entry_does_not_keep_a_step_open(tmp_path):
    with played(write_steps(tmp_path, task(HAS_DEPLOYMENT, instead=[BARE_POD]))) as player:
        assert shown(player, RUN, "kubectl create deployment web --image=nginx") == "passed"


def test_an_entry_sees_only_the_namespace_of_the_goals(tmp_path):
    with played(write_steps(tmp_path, task(HAS_DEPLOYMENT, instead=[BARE_POD]))) as player:
        assert "manages" not in shown(player, f"{RUN} -n kube-public")


def test_an_entry_that_meets_an_unreadable_object_does_not_block_the_step(tmp_path, monkeypatch):
    report_error = Mock()
    with played(write_steps(tmp_path, task(HAS_DEPLOYMENT, instead=[BARE_POD]))) as player:
        monkeypatch.setattr(ActStep, "deviation", Mock(side_effect=TypeError("unreadable")))
        monkeypatch.setattr(unreadable, "report", report_error)
        assert shown(player) == "open"
    report_error.assert_called()


def test_an_entry_about_components_costs_no_polling_before_a_fault(tmp_path):
    entry = {"that": "parts.scheduler == 'stopped'", "say": "You stopped the scheduler."}
    with played(write_steps(tmp_path, task(HAS_DEPLOYMENT, instead=[entry]))) as player:
        assert shown(player) == "open"
        assert not player.session.inputs.is_volatile
        assert shown(player, "kill scheduler") == "open | You stopped the scheduler."
        assert player.session.inputs.is_volatile


@pytest.mark.quick
def test_each_built_in_entry_has_a_detour():
    for folder in builtin_folders():
        for step in (each for each in shared_lab(folder).steps if isinstance(each, ActStep)):
            parts = [each.shows for each in DETOURS if (each.lab, each.step) == (folder.name, step.id) and each.shows]
            untested = [entry.say for entry in step.instead if not any(part in entry.say for part in parts)]
            assert untested == [], f"{folder.name}: {step.id}"


@pytest.mark.parametrize("detour", PLAYED, ids=lambda each: f"{each.lab}: {each.name}")
def test_a_detour_gets_its_report(detour):
    assert detour.shows in "\n".join(report(detour))
