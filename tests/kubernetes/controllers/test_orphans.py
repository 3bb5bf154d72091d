"""Controllers adopt the orphans that their selector matches, and release what it no longer matches."""

import pytest

from core.kubernetes.controllers.batch.job.tracking import TRACKING
from core.lib.kube.objects import controller_of, finalizers_of, is_true
from core.lib.kube.requests import ADMIN, Request
from tests.support.kubernetes.controllers.stage import LABELS, template
from tests.support.kubernetes.controllers.workloads.builders import daemon_set, stateful_set
from tests.support.world import World

pytestmark = pytest.mark.django_db

JOBS, REVISIONS = "jobs.batch", "controllerrevisions.apps"
CAUSE = {"kubernetes.io/change-cause": "why"}


@pytest.fixture
def world():
    return World(workers=1)


def job(name="work", **spec):
    pod = template(restartPolicy="Never")
    pod["spec"]["containers"] = [{"name": "c", "image": "busybox", "command": ["sleep", "20"]}]
    return {"metadata": {"name": name, "namespace": "default"}, "spec": {"template": pod, **spec}}


def owners(world, resource="pods"):
    return sorted((controller_of(each) or {}).get("name", "") for each in world.all(resource))


def patch_pod(world, metadata):
    (pod,) = world.all("pods")
    world.patch("pods", "default", pod["metadata"]["name"], {"metadata": metadata})
    world.run(1)


def test_a_job_adopts_its_pod_again_and_counts_it(world):
    world.create(JOBS, job())
    world.run(5)
    patch_pod(world, {"ownerReferences": None})
    assert owners(world) == ["work"]
    assert finalizers_of(world.all("pods")[0]) == [TRACKING]
    world.run(30)
    assert is_true(world.get(JOBS, "default", "work"), "Complete")
    assert owners(world) == ["work"]


def test_a_job_releases_a_pod_whose_labels_changed(world):
    world.create(JOBS, job())
    world.run(5)
    patch_pod(world, {"labels": None})
    assert owners(world) == ["", "work"]
    assert [finalizers_of(pod) for pod in world.all("pods") if not controller_of(pod)] == [[]]


def test_a_job_deleted_without_a_policy_leaves_its_pod_to_the_next_job(world):
    manual = {"manualSelector": True, "selector": {"matchLabels": LABELS}}
    world.create(JOBS, job(**manual))
    world.run(5)
    request = Request("delete", JOBS, "default", "work", user=ADMIN)
    world.host.transport.execute([request])
    world.run(1)
    assert request.warnings[0].startswith("child pods are preserved by default when jobs are deleted")
    assert (owners(world), world.all(JOBS)) == ([""], [])
    world.create(JOBS, job("next", **manual))
    world.run(1)
    assert owners(world) == ["next"]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("verb", "finalizers", "options", "left"),
    [
        ("delete", [], {}, [""]),
        ("deletecollection", [], {}, [""]),
        ("delete", ["foregroundDeletion"], {}, []),
        ("delete", [], {"propagationPolicy": "Background"}, []),
    ],
)
def test_a_replicationcontroller_orphans_its_pods_by_default(world, verb, finalizers, options, left):
    meta = {"name": "web", "namespace": "default", "finalizers": finalizers}
    world.create("replicationcontrollers", {"metadata": meta, "spec": {"template": template()}})
    world.run(5)
    world.api(verb, "replicationcontrollers", "default", "web" if verb == "delete" else "", options=options)
    world.run(5)
    assert (owners(world), world.all("replicationcontrollers")) == (left, [])


def test_an_event_gets_no_finalizer_of_the_garbage_collector(world):
    meta = world.all("events")[0]["metadata"]
    options = {"propagationPolicy": "Foreground"}
    assert world.api("delete", "events", meta["namespace"], meta["name"], options=options)["kind"] == "Status"


@pytest.mark.parametrize(("resource", "make"), [("statefulsets.apps", stateful_set), ("daemonsets.apps", daemon_set)])
def test_revisions_keep_the_change_cause_and_are_adopted_with_the_pods(world, resource, make):
    body = make()
    name = body["metadata"]["name"]
    world.create(resource, body)
    world.run(10)
    change = {"metadata": {"annotations": CAUSE}, "spec": {"template": template("nginx:1.26")}}
    world.patch(resource, "default", name, change)
    world.run(20)
    revisions = sorted(world.all(REVISIONS), key=lambda each: each["revision"])
    assert [each["metadata"].get("annotations") for each in revisions] == [None, CAUSE]
    pods = [pod["metadata"]["uid"] for pod in world.all("pods")]
    world.api("delete", resource, "default", name, options={"propagationPolicy": "Orphan"})
    world.run(1)
    assert owners(world, REVISIONS) == ["", ""]
    world.create(resource, make(template=template("nginx:1.26")))
    world.run(10)
    assert owners(world, REVISIONS) == [name, name]
    assert [pod["metadata"]["uid"] for pod in world.all("pods")] == pods
