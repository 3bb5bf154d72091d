"""The set-up of a step, through the lab page's views and with real children of the drill server."""

import io

import pytest
from django.db.models import F

from core.models import Cluster, ClusterObject, Fault, JournalEntry
from core.simulator.engine.history import forks
from core.teaching.runs import setup_runner
from core.teaching.runs.grading import grade
from core.teaching.scripts import jobs
from core.web.dashboard.gallery import furnish
from tests.support.teaching.labs.custom_lab import CARD, Learner, home, write_lab

__all__ = ["home"]
pytestmark = pytest.mark.django_db(transaction=True)

LESSON = """---
kind: act
title: Pause
wants: [{that: "parts.scheduler == 'paused'", say: It is paused.}]
---
---
kind: act
title: Cut
wants: [{that: cuts.size() > 0, say: A link is cut.}]
---
---
kind: act
title: Heal
setup: |
  > partition node/worker-1 apiserver
  > kubectl create -f -
  | {apiVersion: v1, kind: ConfigMap, metadata: {name: planted}}
wants:
  - {that: cuts.size() == 0, say: No link is cut.}
  - {never: "history.filter(h, h.resource == 'configmaps')", say: No ConfigMap is written.}
---
"""


def state():
    return Fault.objects.filter(healed=None).count(), ClusterObject.objects.filter(name="planted").count()


@pytest.fixture
def calls(monkeypatch):
    found, call = [], jobs.call_deferred
    monkeypatch.setattr(jobs, "call_deferred", lambda *arguments: found.append(arguments) or call(*arguments))
    return found


def test_setup_runs_once_and_is_not_the_students_work(client, home, calls, monkeypatch):
    write_lab(home, LESSON)
    learner = Learner(client)
    learner.fault("pause", "scheduler")
    learner.column()
    learner.do("on")
    with monkeypatch.context() as patch:  # the server dies after it has replaced the cluster, and before the commit
        patch.setattr(setup_runner, "hidden_parts", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            learner.do("on", step=1)
    assert state() == (0, 0)
    column = learner.do("on", step=1)
    assert (state(), len(calls)) == ((1, 1), 2)
    assert 'data-standing="open"' in column
    assert "partition node/worker-1 apiserver" in column

    assert "A later step has changed your cluster" in learner.do("to", 1)
    learner.do("on")
    learner.fault("heal", "node/worker-1")
    assert 'data-standing="passed"' in learner.column()
    graded = grade(io.BytesIO(learner.submission()))
    assert ([row.points for row in graded.rows], graded.notes) == ([1, 0, 1], ())

    learner.do("over")
    assert (state(), len(calls), learner.points) == ((1, 1), 2, 2)
    forks.go_back(learner.run.cluster)
    assert state() == (0, 0)
    assert 'data-standing="open"' in learner.column()
    assert state() == (1, 1)


def test_a_reset_keeps_the_setup_of_the_first_step(client, home):
    lesson = LESSON.replace("title: Pause\n", "title: Pause\nsetup: |\n  > kubectl create configmap planted\n")
    write_lab(home, lesson, CARD + "cluster_layout: kubeadm\n")  # this layout has a checkpoint from its creation
    learner = Learner(client)
    learner.do("on")
    forks.go_back(learner.run.cluster)
    assert state() == (0, 1)


def test_a_pass_keeps_its_point_after_a_reset_and_a_hidden_setup(client, home):
    def wait(seconds):
        Cluster.objects.update(clock_base=F("clock_base") + seconds)

    write_lab(home, LESSON.replace("setup: |", "hide_setup: true\nsetup: |"))
    learner = Learner(client)
    learner.column()
    wait(100)
    learner.fault("pause", "scheduler")
    learner.column()
    learner.do("on")
    forks.go_back(learner.run.cluster)
    learner.do("on")
    furnish(Cluster.objects.get(), [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "later"}}])
    wait(200)  # the new history now covers the time of the pass
    assert [row.points for row in grade(io.BytesIO(learner.submission())).rows] == [1, 0, 0]


def test_hidden_setup_leaves_no_trace_and_a_failed_one_earns_nothing(client, home, calls):
    write_lab(home, LESSON.replace("setup: |", "hide_setup: true\nsetup: |"))
    learner = Learner(client)
    learner.do("on")
    learner.fault("partition", "node/worker-1", "apiserver")
    learner.do("on")
    learner.fault("heal", "node/worker-1")
    column = learner.column()
    assert "could not prepare your cluster" in column
    assert "partition" not in column
    assert (len(calls), learner.points) == (1, 0)
    column = learner.do("over")
    assert state() == (1, 1)
    assert "planted" not in column
    assert not JournalEntry.objects.filter(kind="fault").exists()


@pytest.mark.parametrize(("verb", "repair"), [("partition apiserver", "heal"), ("exhaust disk", "relieve")])
def test_diagnose_step_hides_a_fault_of_a_node(client, home, verb, repair):
    lesson = f"---\nkind: diagnose\ntitle: Find\nverb: {verb}\ntargets: [node/worker-1, node/worker-2]\n---\n"
    write_lab(home, lesson, CARD.replace("workers: 1", "workers: 2"))
    learner = Learner(client)
    assert client.get("/api/clusters/mine/status").json()["faults"] == []
    target = Fault.objects.get().target
    assert "Now remove the fault" in learner.do("answer", target)
    assert client.get("/api/clusters/mine/status").json()["faults"][0]["target"] == target
    learner.fault(repair, target)
    assert 'data-standing="passed"' in learner.column()
    assert grade(io.BytesIO(learner.submission())).rows[0].points == 1
