"""A check of a repair leaves out what an instructor did."""

import pytest

from core.journal.actors import TEACHER
from core.lib.kube.requests import PatchType
from core.models import Cluster
from core.simulator.faults import act
from core.teaching.drills.results import result_of
from core.teaching.scripts import checks
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks, outcomes  # noqa: F401
from tests.support.teaching.labs.drills.instructor import send, world_of
from tests.support.teaching.labs.drills.runs import learner  # noqa: F401

pytestmark = pytest.mark.django_db(transaction=True)


def test_instructors_repair_does_not_pass(learner):  # noqa: F811
    values = learner.values
    body = {"spec": {"selector": {"tier": values["tier"]}}}
    service = "services", values["namespace"], values["app"]
    send(world_of(learner.run), "patch", *service, body=body, patch_type=PatchType.MERGE)
    learner.check()
    assert learner.run.steps["repair"]["verdict"][0] == "now"


def test_instructors_damage_does_not_fail_a_repair(learner):  # noqa: F811
    learner.repair()
    world = world_of(learner.run)
    send(world, "delete", "deployments.apps", learner.values["namespace"], learner.values["app"])
    act(world.cluster, "kill", "scheduler", by=TEACHER, now=lambda _: world.now)
    learner.check()
    assert result_of(learner.run).is_repaired


@pytest.mark.soak
def test_deleted_namespace_comes_back_with_its_objects(learner):  # noqa: F811
    learner.repair()
    world = world_of(learner.run)
    send(world, "delete", "namespaces", "", learner.values["namespace"])
    world.run(60)
    Cluster.objects.update(paused=True, clock_base=world.now)
    learner.check()
    assert learner.run.steps["repair"]["verdict"] == ["passed"]


@pytest.mark.parametrize("resource", ["deployments.apps", "services"])
def test_exam_is_judged_without_the_instructor(four_tasks, client, resource):  # noqa: F811
    candidate = Candidate(client)
    candidate.open(1)
    candidate.repair()
    name = candidate.values["namespace"], candidate.values["app"]
    send(world_of(candidate.run), "delete", resource, *name)
    client.post(f"{candidate.page}end")
    assert outcomes()[0] == (False, "passed")


def repair_as_instructor(world, values):
    body = {"spec": {"selector": {"tier": values["tier"]}}}
    send(world, "patch", "services", values["namespace"], values["app"], body=body, patch_type=PatchType.MERGE)


def test_starting_over_during_a_queued_check_does_not_hide_the_instructor(learner, monkeypatch):  # noqa: F811
    queued = []
    monkeypatch.setattr(checks, "submit", lambda _, check, **options: queued.append(check))
    repair_as_instructor(world_of(learner.run), learner.values)
    learner.do("check")
    learner.do("over")
    assert [check() for check in queued] == ["not evaluated"]


def test_an_undo_that_the_cluster_refuses_gives_no_verdict(learner):  # noqa: F811
    learner.repair()
    world, namespace = world_of(learner.run), learner.values["namespace"]
    world.create(
        "resourcequotas", {"metadata": {"name": "none", "namespace": namespace}, "spec": {"hard": {"services": "0"}}}
    )
    send(world, "delete", "services", namespace, learner.values["app"])
    learner.check()
    assert learner.run.steps["repair"]["verdict"] == ["not evaluated"]


def test_an_exam_task_does_not_fail_after_the_instructor_deleted_a_claim(four_tasks, client):  # noqa: F811
    candidate = Candidate(client)
    candidate.open(1)
    world = world_of(candidate.run)
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"name": "data", "namespace": "default"}, "spec": spec})
    send(world, "delete", "persistentvolumeclaims", "default", "data")
    client.post(f"{candidate.page}end")
    assert outcomes()[0] == (False, "unknown")


def test_a_failed_check_says_that_the_instructor_deleted_a_volume(learner):  # noqa: F811
    world = world_of(learner.run)
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"name": "data", "namespace": "default"}, "spec": spec})
    send(world, "delete", "persistentvolumeclaims", "default", "data")
    learner.check()
    assert "instructor deleted a volume" in learner.run.steps["repair"]["verdict"][-1]
