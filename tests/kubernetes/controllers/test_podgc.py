"""Pods that have ended are kept for whoever wants to look at them, but not without end."""

import pytest

from core.kubernetes.controllers.pods import podgc
from tests.support.builders import make_pod
from tests.support.gaps.cases import CONTROL_PLANE, MANIFEST
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def low_default(monkeypatch):
    monkeypatch.setattr(podgc, "ENDED_MAX", 2)


def test_of_too_many_ended_pods_the_oldest_go(low_default, stage):
    names = ["z-first", "second", "third", "a-last"]
    for name in names:
        stage.create("pods", make_pod(name).obj())
        stage.run(1)
    stage.make_ready(stage.pods(), ready=False, phase="Succeeded")
    stage.run(podgc.PERIOD)
    assert {pod["metadata"]["name"] for pod in stage.pods()} == set(names[2:])


def test_the_flag_sets_the_threshold_and_zero_turns_the_collection_off():
    world = World(workers=1, members=1, layout="kubeadm")
    world.run(30)
    for name in ("first", "second", "third"):
        pod = make_pod(name).obj()
        pod["spec"] |= {
            "restartPolicy": "Never",
            "containers": [{"name": "c", "image": "busybox", "command": ["true"]}],
        }
        world.create("pods", pod)
        world.run(1)

    def pods_after(edit):
        assert on_node(world, CONTROL_PLANE, f"sed -i '{edit}' {MANIFEST}").status == 0
        world.run(70)
        return [pod["metadata"]["name"] for pod in world.all("pods") if pod["metadata"]["namespace"] == "default"]

    assert len(pods_after(r"s/.*- --controllers=.*/&\n    - --terminated-pod-gc-threshold=0/")) == 3
    assert pods_after("s/gc-threshold=0/gc-threshold=1/") == ["third"]
    assert not [event for event in world.all("events") if event["reason"] == "NotSimulated"]
