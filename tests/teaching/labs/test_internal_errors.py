"""An internal error during a check is not a wrong answer."""

from dataclasses import replace

import pytest

from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube import unreadable
from core.lib.kube.podsummary import summary
from core.linux.kernel.calls import System
from core.models import LabRun
from core.simulator.jobs.protocol import JobFailed
from core.teaching.drills import warm_up
from core.teaching.drills.verdict import judge
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps import Predict, Write
from core.teaching.runs.goal_checks import command_goals, evaluate
from core.teaching.runs.lab_run import NO_VERDICT, LabSession
from tests.support.builders import make_pod
from tests.support.planted_faults import plant
from tests.support.teaching.labs.custom_lab import home, write_lab
from tests.support.traffic.clusters import view_of
from tests.support.world import World

__all__ = ["home", "plant"]
pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def drill():
    return warm_up.DrillLab(read_lab(warm_up.SAMPLE))


@pytest.fixture
def state(drill):
    return warm_up.set_up(drill.lab.beginning, drill.scripts.setup, 0, warm_up.START).state


def break_program(monkeypatch, name):
    """The program raises at its first output."""
    write = System.write

    def broken(system, *arguments, **options):
        if system.name == name:
            raise ZeroDivisionError
        return write(system, *arguments, **options)

    monkeypatch.setattr(System, "write", broken)


def test_a_drill_has_no_verdict_if_the_client_of_a_goal_fails(drill, state, monkeypatch):
    expectations = drill.expectations(state.time)
    assert judge(state, expectations).stage == "now"
    break_program(monkeypatch, "wget")
    with pytest.raises(JobFailed, match="internal error"):
        judge(state, expectations)


def test_a_pipeline_does_not_hide_the_error_and_a_pass_stands(home, state, monkeypatch):
    goal = "{run: 'echo a; seq 3 2>/dev/null | cat', shows: '3', say: It counts.}"
    lab = read_lab(write_lab(home, f"---\nkind: act\ntitle: Do\nwants: [{goal}]\n---\n"))
    goals = command_goals(lab.steps[0])
    break_program(monkeypatch, "seq")
    with pytest.raises(JobFailed, match="seq"):
        evaluate(state, goals, {}, {"passed": 1})
    assert evaluate(state, [replace(goals[0], shows="a")], {}, {"passed": 1})["passed"] == 1


def test_not_even_a_pass_stands_if_the_guard_leaves_out_an_object(home, state, plant):
    goal = "{run: 'kubectl get pods -A; echo done', shows: done, say: It lists.}"
    goals = command_goals(read_lab(write_lab(home, f"---\nkind: act\ntitle: Do\nwants: [{goal}]\n---\n")).steps[0])
    plant(summary, prefix="")
    for _ in range(2):  # the second time, the guard logs nothing
        with pytest.raises(JobFailed, match=unreadable.MARK):
            evaluate(state, goals, {}, {"passed": 1})


def test_a_step_that_meets_an_unreadable_object_has_no_verdict_and_uses_no_attempt(client, lenient_guard, monkeypatch):
    client.post("/labs/why-three/")
    session = LabSession(LabRun.objects.get(), lab_named("why-three"))
    session.go_on()
    judge_step = Predict.judge

    def skip_an_object(step, context, given):
        unreadable.report(RuntimeError("planted"), "Pod default/odd")
        return judge_step(step, context, given)

    monkeypatch.setattr(Predict, "judge", skip_an_object)
    assert session.answer("lost") is NO_VERDICT
    record = session.record(session.step)
    assert (record.passed, record.tries, record.given) == (None, 0, None)


def test_an_answer_without_a_verdict_is_not_kept_for_a_regrade(client, home, lenient_guard, monkeypatch):
    write_lab(home, "---\nkind: write\ntitle: Name it\nask: Which?\naccept: [etcd]\n---\n")
    client.post("/labs/mine/")
    session = LabSession(LabRun.objects.get(), lab_named("mine"))
    before = session.record(session.step)
    monkeypatch.setattr(Write, "judge", lambda step, context, given: 1 / 0)
    assert session.answer("etcd") is NO_VERDICT
    assert session.record(session.step) == before


def test_a_task_has_no_verdict_while_a_component_skips_an_object(home, plant):
    goal = "{that: \"objects.pods.exists(p, p.metadata.name == 'web')\", say: It exists.}"
    lab = read_lab(write_lab(home, f"---\nkind: act\ntitle: Do\nwants: [{goal}]\n---\n"))
    world = World(workers=1)
    run = LabRun.objects.create(cluster=world.cluster, lab="mine")
    LabSession(run, lab, lambda cluster: view_of(world))
    plant(pod_info)
    for name in ("odd", "web"):
        world.create("pods", make_pod(name).obj())
    world.run(1)
    assert LabSession(run, lab, lambda cluster: view_of(world)).judge() is NO_VERDICT
    world.api("delete", "pods", "default", "odd")
    world.run(1)
    assert LabSession(run, lab, lambda cluster: view_of(world)).judge().standing == StepStatus.PASSED
