"""The limit of a check is the work that the cluster causes."""

import resource

import pytest

from core.simulator.jobs.client import JobClient
from core.simulator.jobs.work import metered
from core.teaching.drills import jobs, overload, verdict
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.scripts.jobs import using
from core.teaching.scripts.script import read_script
from tests.support.teaching.labs.drills.runs import NAME, SEED, broken_cluster
from tests.support.teaching.labs.drills.verdicts import drill_in

CHATTER = "while true; do date > /tmp/d; nslookup kubernetes; sleep 0.1; done"


@pytest.fixture
def drill(monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    return DrillLab(lab_named(NAME, SEED))


def test_two_busy_pods_are_an_overload_but_the_drills_own_work_is_not(drill, monkeypatch):
    monkeypatch.setattr(overload, "WORK_MAX", 1000)
    expectations = drill.expectations(broken_cluster().state.time)
    repaired = jobs.play(broken_cluster().state, drill.scripts.repairs[0])
    chatter = read_script("test", f"> kubectl create deploy chatter --image=busybox --replicas=2 -- sh -c '{CHATTER}'")
    verdicts = [
        overload.judge_within_limit(each, expectations, drill) for each in (repaired, jobs.play(repaired, chatter))
    ]
    assert [(each.stage, each.earned) for each in verdicts] == [("", 1), (verdict.OVERLOAD, 0)]


def test_the_search_for_a_needed_leftover_is_no_overload(tmp_path, monkeypatch):
    monkeypatch.setattr(overload, "WORK_MAX", 1)
    goals = """wants:
  - {run: kubectl exec deploy/web -- printenv A, say: a, points: 3, changes: [deployment/web envFrom]}
  - {that: 'true', say: b, points: 2}"""
    repair = "kubectl create cm a --from-literal=A=1; kubectl patch deploy web -p 'spec: {template: {spec: %s } }'"
    repair %= "{containers: [{name: web, envFrom: [{configMapRef: {name: a} }] }] }"
    task = drill_in(tmp_path, "task", goals, f"== setup\n> true\n== repair: r\n> {repair}\n")
    broken = jobs.set_up(task)
    untidy = "> kubectl set env deploy/web A=1; for n in a b; do kubectl create priorityclass $n --value=5; done"
    state = jobs.play(broken.state, read_script("test", untidy))
    found = overload.judge_within_limit(state, task.expectations(broken.state.time, broken.baseline), task)
    assert (found.stage, found.earned) == (verdict.RAILS, 2)


def test_a_check_always_takes_the_same_work(drill):
    state = broken_cluster().state
    expectations = drill.expectations(state.time)
    result, work = jobs.call(metered, overload.WORK_MAX, verdict.judge, state, expectations)
    assert [jobs.judge(state, expectations, limit) for limit in (work, work - 1)] == [result, None]


def test_only_proofs_get_more_cpu_time():
    assert jobs.call(resource.getrlimit, resource.RLIMIT_CPU)[0] == 30
    with using(JobClient("proofs")):
        assert jobs.call(resource.getrlimit, resource.RLIMIT_CPU)[0] == 120
