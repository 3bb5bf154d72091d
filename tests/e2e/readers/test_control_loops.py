"""No control loop has an internal error on a status from which a client has left fields out."""

import pytest
from django.core.management import call_command

from core.kubernetes.controllers.workloads.deployment.progress import set_replica_failure
from core.lib.kube.objects import condition, key_of
from core.simulator.faults import act
from tests.support.hostile.samples import CONTAINER, STORED, sample
from tests.support.readers.states import mixed_workloads, with_sparse_statuses
from tests.support.soak import cases
from tests.support.web.dashboard.hand import kubectl

pytestmark = pytest.mark.django_db(transaction=True)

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


def kill_kubelets(world):
    """A kubelet would rewrite the statuses at once."""
    for node in world.all("nodes"):
        act(world.cluster, "kill", f"kubelet/{node['metadata']['name']}", now=world.clock.now)


def write_conditions(world, resource, obj, **statuses):
    conditions = [{"type": kind, "status": status} for kind, status in statuses.items()]
    body = obj | {"status": obj["status"] | {"conditions": conditions}}
    world.api("update", resource, *key_of(obj), body, subresource="status")


def web_pods(world):
    return [pod for pod in world.all("pods") if key_of(pod).name.startswith("web-")]


def create_job(world, name, command):
    pod = {"restartPolicy": "Never", "containers": [CONTAINER | {"command": command}]}
    spec = {"backoffLimit": 0, "template": {"spec": pod}}
    world.create(JOBS, {"metadata": {"name": name, "namespace": "default"}, "spec": spec})


@pytest.mark.parametrize("seed", cases(2, 100))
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
    kill_kubelets(world)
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


def test_kubectl_chooses_among_pods_of_which_one_has_no_ready_time():
    world = mixed_workloads()
    kill_kubelets(world)
    write_conditions(world, "pods", web_pods(world)[0], Ready="True")
    assert "Found 2 pods, using pod/web-" in kubectl(world, "logs deploy/web", steps=2)


def test_pods_become_unready_if_the_condition_of_their_node_has_no_time():
    world = mixed_workloads()
    kill_kubelets(world)
    world.run(1)
    pod = web_pods(world)[0]
    write_conditions(world, "nodes", world.get("nodes", "", pod["spec"]["nodeName"]), Ready="False")
    world.run(15)
    assert condition(world.get("pods", *key_of(pod)), "Ready")["status"] == "False"


def test_replica_failure_without_a_reason_is_copied_once():
    replica_set, status = {"status": {"conditions": [{"type": "ReplicaFailure", "status": "True"}]}}, {}
    set_replica_failure(status, replica_set, [], 0)
    set_replica_failure(status, replica_set, [], 50)
    assert status["conditions"][0]["lastUpdateTime"] == "1970-01-01T00:00:00Z"


def test_why_names_no_deletion_time_for_a_job_that_never_expires(capsys):
    world = mixed_workloads()
    create_job(world, "bad", ["false"])
    world.run(15)
    write_conditions(world, JOBS, world.get(JOBS, "default", "bad"), FailureTarget="True", Failed="True")
    world.patch(JOBS, "default", "bad", {"spec": {"ttlSecondsAfterFinished": 60}})
    world.run(2)
    call_command("why", world.cluster.name, "object/jobs.batch/default/bad")
    printed = capsys.readouterr().out
    assert "✕ Failed." in printed
    assert "are deleted" not in printed
