"""A controller writes its status even when the API server refuses to create or delete a pod."""

import pytest

from core.lib.kube.objects import is_deleting
from tests.support.kubernetes.controllers.batch.cronjobs import cron_job
from tests.support.kubernetes.controllers.stage import deployment, pod, template
from tests.support.kubernetes.controllers.workloads.builders import CLAIM, daemon_set, stateful_set
from tests.support.world import World

pytestmark = pytest.mark.django_db

JOBS, SETS, CRONS = "jobs.batch", "statefulsets.apps", "cronjobs.batch"


@pytest.fixture
def world():
    return World()


def quota(world, hard):
    world.create("resourcequotas", {"metadata": {"name": "q", "namespace": "default"}, "spec": {"hard": hard}})
    world.run(1)


def forbid_deletion(world, controller):
    role = ("clusterroles.rbac.authorization.k8s.io", "", f"system:controller:{controller}-controller")
    rules = [
        rule | {"verbs": [verb for verb in rule["verbs"] if verb != "delete"]} for rule in world.get(*role)["rules"]
    ]
    world.patch(*role, {"rules": rules})


def job(**spec):
    spec = {"template": template(restartPolicy="Never"), "parallelism": 2, "completions": 2, **spec}
    return {"metadata": {"name": "work", "namespace": "default"}, "spec": spec}


def status(world, resource, *fields):
    (found,) = world.all(resource)
    return tuple(found["status"].get(field, 0) for field in fields)


def warnings(world, reason):
    return [each["message"] for each in world.all("events") if (each["type"], each["reason"]) == ("Warning", reason)]


def test_a_statefulset_counts_the_pod_that_it_cannot_replace(world):
    world.create(SETS, stateful_set(2))
    world.run(10)
    world.patch(SETS, "default", "web", {"spec": {"template": {"spec": {"serviceAccountName": "absent"}}}})
    world.run(10)
    assert status(world, SETS, "replicas", "readyReplicas") == (1, 1)


def test_a_statefulset_reports_a_refused_claim(world):
    quota(world, {"persistentvolumeclaims": "1"})
    world.create(SETS, stateful_set(2, volumeClaimTemplates=[CLAIM]))
    world.run(20)
    assert status(world, SETS, "replicas", "readyReplicas") == (1, 1)
    assert {message.partition(" failed error")[0] for message in warnings(world, "FailedCreate")} == {
        "create Claim data-web-1 for Pod web-1 in StatefulSet web",
        "create Pod web-1 in StatefulSet web",
    }


def test_a_statefulset_reports_a_refused_deletion_but_not_a_taken_name(world):
    world.create("pods", pod("web-1", labels={}))
    world.create(SETS, stateful_set(2))
    world.run(10)
    assert (status(world, SETS, "replicas"), warnings(world, "FailedCreate")) == ((1,), [])
    forbid_deletion(world, "statefulset")
    world.patch(SETS, "default", "web", {"spec": {"replicas": 0}})
    world.run(1)
    assert status(world, SETS, "replicas", "observedGeneration") == (1, 2)
    assert warnings(world, "FailedDelete")[0].startswith("delete Pod web-0 in StatefulSet web failed error: ")


def test_a_daemonset_counts_the_pods_that_a_quota_admits(world):
    quota(world, {"pods": "1"})
    world.create("daemonsets.apps", daemon_set())
    world.run(10)
    fields = ("desiredNumberScheduled", "currentNumberScheduled", "numberReady")
    assert status(world, "daemonsets.apps", *fields) == (3, 1, 1)
    forbid_deletion(world, "daemon-set")
    world.patch("daemonsets.apps", "default", "agent", {"spec": {"template": {"spec": {"nodeSelector": {"a": "b"}}}}})
    world.run(1)
    assert status(world, "daemonsets.apps", "desiredNumberScheduled", "numberMisscheduled") == (0, 1)


def test_a_job_counts_the_pods_that_a_quota_admits(world):
    quota(world, {"pods": "1"})
    world.create(JOBS, job())
    world.run(10)
    assert status(world, JOBS, "active", "ready") == (1, 1)


def test_a_job_does_not_finish_while_it_cannot_delete_its_pods(world):
    world.run(1)
    forbid_deletion(world, "job")
    world.create(JOBS, job(activeDeadlineSeconds=5))
    world.run(10)
    active, conditions = status(world, JOBS, "active", "conditions")
    assert (active, [each["type"] for each in conditions]) == (2, ["FailureTarget"])
    assert warnings(world, "FailedDelete")
    assert not any(map(is_deleting, world.all("pods")))


def test_a_cronjob_records_the_finished_job_when_the_next_one_is_refused(world):
    quota(world, {"count/jobs.batch": "1"})
    world.create(CRONS, cron_job(seconds=70))
    world.run(150)
    active, succeeded = status(world, CRONS, "active", "lastSuccessfulTime")
    assert (bool(active), bool(succeeded)) == (False, True)
    assert warnings(world, "FailedCreate")


def test_a_deployment_reports_a_refused_replicaset(world):
    quota(world, {"count/replicasets.apps": "0"})
    world.create("deployments.apps", deployment())
    world.run(1)
    ((condition,),) = status(world, "deployments.apps", "conditions")
    assert condition["reason"] == "ReplicaSetCreateError"
    assert warnings(world, "ReplicaSetCreateError") == [condition["message"]]
