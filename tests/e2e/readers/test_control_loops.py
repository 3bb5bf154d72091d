"""No control loop has an internal error on a status from which a client has left fields out."""

import pytest

from core.lib.kube.objects import condition, key_of
from core.simulator.faults import act
from tests.support.hostile.samples import CONTAINER, STORED, sample
from tests.support.readers.states import mixed_workloads, with_sparse_statuses
from tests.support.soak import cases

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

DEPLOYMENTS, JOBS = "deployments.apps", "jobs.batch"


def errors(caplog):
    return [record.getMessage() for record in caplog.records if record.levelname == "ERROR"]


def strip_conditions(world):
    """Leave only the required fields in each condition."""
    for resource, row in STORED.items():
        for obj in world.all(resource) if "status" in row.subresources else ():
            conditions = obj.get("status", {}).get("conditions") or ()
            if bare := [{"type": each["type"], "status": each["status"]} for each in conditions]:
                body = obj | {"status": obj["status"] | {"conditions": bare}}
                world.api("update", resource, *key_of(obj), body, subresource="status")


def create_job(world, name, command):
    pod = {"restartPolicy": "Never", "containers": [CONTAINER | {"command": command}]}
    spec = {"backoffLimit": 0, "template": {"spec": pod}}
    world.create(JOBS, {"metadata": {"name": name, "namespace": "default"}, "spec": spec})


@pytest.mark.parametrize("seed", cases(8, 100))
def test_control_loops_accept_sparse_statuses(seed, caplog):
    with_sparse_statuses(seed).run(16)
    assert errors(caplog) == []


def test_control_loops_accept_conditions_without_times_and_reasons(caplog):
    world = mixed_workloads()
    create_job(world, "complete", ["true"])
    create_job(world, "running", ["sleep", "1000"])
    quota = {"metadata": {"name": "full", "namespace": "kube-public"}, "spec": {"hard": {"pods": "0"}}}
    world.create("resourcequotas", quota)
    world.create(DEPLOYMENTS, sample(DEPLOYMENTS) | {"metadata": {"name": "refused", "namespace": "kube-public"}})
    world.run(15)
    assert condition(world.get(DEPLOYMENTS, "kube-public", "refused"), "ReplicaFailure")
    for node in world.all("nodes"):  # a kubelet would rewrite the statuses at once
        act(world.cluster, "kill", f"kubelet/{node['metadata']['name']}", now=world.clock.now)
    strip_conditions(world)
    job = world.get(JOBS, "default", "running")
    status = job["status"] | {"conditions": [{"type": "FailureTarget", "status": "True"}]}
    world.api("update", JOBS, "default", "running", job | {"status": status}, subresource="status")
    world.patch(JOBS, "default", "complete", {"spec": {"ttlSecondsAfterFinished": 1}})
    world.patch(DEPLOYMENTS, "default", "web", {"spec": {"replicas": 1, "minReadySeconds": 5}})
    world.run(70)
    for node in world.all("nodes"):
        act(world.cluster, "restart", f"kubelet/{node['metadata']['name']}", now=world.clock.now)
    world.run(45)
    assert errors(caplog) == []
    assert condition(world.get(JOBS, "default", "running"), "Failed")
    assert world.get(JOBS, "default", "complete"), "a TTL does not expire if the time of completion is unknown"
    assert condition(world.get(DEPLOYMENTS, "default", "crash"), "Progressing")["reason"] == "ProgressDeadlineExceeded"
