"""Workloads whose status does not report their failure, and objects that wait without one."""

import pytest

from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import web_cluster
from tests.support.builders import make_pod
from tests.support.traffic.clusters import kubectl

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet"])
def test_a_rejected_replacement_of_one_pod_is_an_incident(kind):
    world, labels = web_cluster(), {"app": "db"}
    template = {"metadata": {"labels": labels}, "spec": make_pod("db").spec}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    if kind == "StatefulSet":
        spec["replicas"] = 2
    world.create(f"{kind.lower()}s.apps", {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    world.run(30)
    kubectl(world, f"set serviceaccount {kind} db gone")
    world.run(40)
    assert causes(world) == [f"update {kind} db"]
    assert 'serviceaccount "gone" not found' in why(world)
    kubectl(world, f"set serviceaccount {kind} db default")
    world.run(1)
    assert causes(world) == []


def test_a_job_whose_pods_are_rejected_is_an_incident():
    kubectl(world := web_cluster(), "create cronjob report --image=busybox --schedule='* * * * *' -- true")
    kubectl(world, "create quota small --hard=pods=3")
    world.run(60)
    assert causes(world) == ["create ResourceQuota small"]
    assert "exceeded quota" in why(world)


def test_why_lists_what_waits_without_being_an_incident():
    kubectl(world := web_cluster(), "rollout pause deployment web")
    kubectl(world, "set env deployment web COLOR=blue")
    kubectl(world, "create job report --image=busybox -- sleep 500")
    world.run(15)
    assert causes(world) == []
    assert "Its rollout is paused" in why(world)
    assert "still running" in why(world)
