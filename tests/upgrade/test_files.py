"""Files that a released version exported. Never regenerate them; add the files of a later release beside them."""

import pytest

from core.engine.history import forks
from core.labs.runs.grading import grade
from core.labs.runs.report import overview
from core.labs.runs.submissions import Origin
from tests.builders import make_pod
from tests.upgrade.clusters import FIXTURES, containers, log, names, reimport, resume, run
from tests.world import World

pytestmark = [pytest.mark.long, pytest.mark.django_db]


def test_an_exported_cluster_continues():
    with (FIXTURES / "6d0b96d3-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.objects_now.count()) == ("rich", True, 462, 300)
    assert dict(cluster.members.values_list("name", "state"))["etcd-2"] == "stopped"
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world, without="crasher")
    assert len(pods) == 12
    assert containers(world)["crasher", "c"][1] == 2
    assert log(world, "counter") == [f"tick {number}" for number in range(8)]
    assert log(world, "shared", "reader") == ["Grüße", "begun", *["line"] * 4]

    run(world, 120)

    assert [name for name in names(world, "pods") if not name.startswith("minutely")] == pods
    assert containers(world).items() >= before.items()
    assert containers(world)["crasher", "c"][1] > 2
    assert log(world, "counter")[:30] == [f"tick {number}" for number in range(30)]
    assert log(world, "shared", "reader")[:10] == ["Grüße", "begun", *["line"] * 8]
    assert log(world, "keeper") == ["started"]
    assert world.get("persistentvolumeclaims", "default", "data")["status"]["capacity"] == {"storage": "1Gi"}
    assert world.get("deployments.apps", "default", "site")["status"]["readyReplicas"] == 2
    assert world.get("statefulsets.apps", "default", "cache")["status"]["readyReplicas"] == 2
    assert world.get("daemonsets.apps", "default", "each")["status"]["numberReady"] == 2
    assert world.get("services", "default", "site")["status"]["loadBalancer"]["ingress"][0]["ip"] == "203.0.113.1"
    completed = [job["metadata"]["name"] for job in world.all("jobs.batch") if job["status"].get("succeeded")]
    assert {name.partition("-")[0] for name in completed} == {"once", "minutely"}
    assert containers(reimport(world, "again")) == containers(world)


def test_a_lab_submission_keeps_its_grade():
    with (FIXTURES / "6d0b96d3-why-three-run.cvz").open("rb") as file:
        found = grade(file)
    assert (found.lab, found.student, found.origin) == ("why-three", "Student 1", Origin.ELSEWHERE)
    assert [row.passed for row in found.rows] == [True] * 10
    assert [row.right for row in found.rows if row.right is not None] == [True, False]
    assert (sum(row.tries for row in found.rows), sum(row.hints for row in found.rows)) == (4, 1)
    assert "0:48" in overview([("run.cvz", found)])


def test_a_pod_with_an_ephemeral_container_is_imported():
    world = World(workers=1)
    pod = world.create("pods", make_pod("web").obj())
    pod = pod | {"spec": pod["spec"] | {"ephemeralContainers": [{"name": "debugger", "image": "busybox"}]}}
    world.api("update", "pods", "default", "web", pod, subresource="ephemeralcontainers")
    run(world, 5)
    assert reimport(world, "copy").get("pods", "default", "web")["spec"]["ephemeralContainers"]
