"""A pod's life, read off the versions of its object."""

import json
from typing import Any

import pytest

from core.analysis.readmodel.history import Version
from core.kubernetes.kubelet.prober import FAILURE, SUCCESS, Check
from core.lib.kube.objects import Obj
from core.web.dashboard.inspect.pod.life import FIRST_SHOWN, LAST_SHOWN, Life, life
from core.web.dashboard.inspect.pod.panel import pod as panel
from core.web.dashboard.inspect.pod.probes import LOOKS_SHOWN, description
from tests.support.builders import make_pod
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.web.dashboard.scene import scene, stamp
from tests.support.world import World

SCHEDULER, KUBELET = "system:kube-scheduler", "system:node:worker-1"


def states(*told: tuple[float, str, dict[str, Any]], first: int = 1) -> list[Version]:
    """Versions, newest first, of (age, author, what is different from the one before)."""
    pod: Obj = {"metadata": {"name": "web", "uid": "u", "creationTimestamp": stamp(500)}, "spec": {"containers": []}}
    found = []
    for number, (age, actor, more) in enumerate(told):
        pod = json.loads(json.dumps(pod))
        pod["spec"] |= more.get("spec", {})
        pod.setdefault("status", {}).update(more.get("status", {}))
        pod["metadata"] |= more.get("metadata", {})
        found.append(Version(10 * (number + 1), 10, first + number, actor, age, json.dumps(pod)))
    return found[::-1]


def true(*kinds: str) -> list[Obj]:
    return [{"type": kind, "status": "True"} for kind in kinds]


def report(state: dict[str, Any], restarts: int = 0, **more: Any) -> list[Obj]:
    return [{"name": "app", "state": state, "restartCount": restarts, **more}]


UP = {"running": {"startedAt": stamp(90)}}
BORN = (
    (100.0, "alice", {}),
    (99.5, SCHEDULER, {"spec": {"nodeName": "worker-1"}}),
    (98.0, KUBELET, {"status": {"conditions": true("PodReadyToStartContainers"), "podIP": "10.244.1.2"}}),
    (92.0, KUBELET, {"status": {"phase": "Running", "containerStatuses": report(UP)}}),
    (80.0, KUBELET, {"status": {"conditions": true("PodReadyToStartContainers", "Ready")}}),
)


def told(found: Life) -> list[tuple[str, str]]:
    return [(one.what, one.wait) for one in (*found.first, *found.last)]


def age_of(text: str | None) -> float | None:
    return {stamp(500): 500.0, stamp(93): 93.0}.get(text or "")


def test_life_is_what_happened_and_between_it_what_was_waited_for() -> None:
    pulled = {"reason": "Pulled", "message": "Successfully pulled", "firstTimestamp": stamp(93)}
    pulled |= {"metadata": {"resourceVersion": "45"}, "involvedObject": {"fieldPath": "spec.containers{app}"}}
    assert told(life(states(*BORN), [pulled], age_of)) == [
        ("created by alice", ""),
        ("scheduled to worker-1", "0.5 s for the scheduler to choose a node"),
        ("sandbox created with IP 10.244.1.2", "1.5 s for the kubelet to set up the sandbox and network"),
        ("image pulled", "5 s to pull the image"),
        ("app started", "1 s for the runtime to create the container"),
        ("ready to receive traffic from Services", "12 s for the kubelet to report the status"),
    ]


def test_status_is_a_strip() -> None:
    strip = life(states(*BORN), [], age_of).strip
    assert strip is not None
    assert [(one.tone, one.text) for one in strip.stretches][-2:] == [
        ("wait", "Running, not ready for 12 s"),
        ("ok", "Running for 1 min 20 s"),
    ]


def test_end_comes_before_the_next_start_though_one_version_tells_of_both() -> None:
    again = report(
        {"running": {"startedAt": stamp(40)}}, 1, lastState={"terminated": {"exitCode": 3, "reason": "Error"}}
    )
    found = life(states(*BORN, (40.0, KUBELET, {"status": {"containerStatuses": again}})), [], age_of)
    assert told(found)[-2:] == [("app exited with code 3 (Error)", ""), ("app restarted (restart 1)", "")]


def test_back_off_is_a_wait() -> None:
    ended = {"terminated": {"exitCode": 1, "reason": "Error"}}
    rest = report({"waiting": {"reason": "CrashLoopBackOff"}}, 1, lastState=ended)
    again = report({"running": {"startedAt": stamp(10)}}, 2, lastState=ended)
    turns = (
        (40.0, KUBELET, {"status": {"containerStatuses": report(ended)}}),
        (39.0, KUBELET, {"status": {"containerStatuses": rest}}),
        (10.0, KUBELET, {"status": {"containerStatuses": again}}),
    )
    assert told(life(states(*BORN, *turns), [], age_of))[-2:] == [
        ("app exited with code 1 (Error)", ""),
        ("app restarted (restart 2)", "30 s in back-off before the restart"),
    ]


def test_trouble_with_an_image_is_told() -> None:
    waits = report({"waiting": {"reason": "ErrImagePull"}})
    found = life(states(*BORN[:3], (5.0, KUBELET, {"status": {"containerStatuses": waits}})), [], age_of)
    assert told(found)[-1] == ("app: ErrImagePull", "")


def test_probes_that_fail_are_told_and_probes_that_are_waited_for() -> None:
    probed = {"spec": {"containers": [{"name": "app", "readinessProbe": {}}]}}
    born = ((100.0, "alice", probed), *BORN[1:], (20.0, KUBELET, {"status": {"conditions": []}}))
    assert told(life(states(*born), [], age_of))[-2:] == [
        ("ready to receive traffic from Services", "12 s for the probes to succeed"),
        ("no longer ready", ""),
    ]


def test_who_speaks_for_a_silent_kubelet_is_named() -> None:
    lost = (20.0, "system:serviceaccount:kube-system:node-controller", {"status": {"conditions": []}})
    assert told(life(states(*BORN, lost), [], age_of))[-1][0] == "marked not ready by the node controller"


def test_who_asked_it_to_end_is_told() -> None:
    found = life(states(*BORN, (5.0, "alice", {"metadata": {"deletionTimestamp": stamp(0)}})), [], age_of)
    assert told(found)[-1] == ("deletion requested by alice", "")


def test_when_its_beginning_is_forgotten_its_own_stamp_tells_when_that_was() -> None:
    found = life(states(*BORN[3:], first=40), [], age_of)
    assert (found.first[0].what, found.first[0].age) == ("Pod created", 500.0)


def test_an_earlier_pod_of_its_name_is_another() -> None:
    before = Version(3, 3, 1, "bob", 900.0, json.dumps({"metadata": {"name": "web", "uid": "old"}, "spec": {}}))
    assert told(life([*states(*BORN), before], [], age_of))[0] == ("created by alice", "")
    assert life([], [], age_of) == Life()


def test_of_a_long_life_the_beginning_and_the_end_are_shown() -> None:
    turns = [
        (70.0 - number, KUBELET, {"status": {"conditions": true("Ready") if number % 2 else []}})
        for number in range(40)
    ]
    found = life(states(*BORN, *turns), [], age_of)
    assert (len(found.first), found.left_out, len(found.last)) == (
        FIRST_SHOWN,
        45 - FIRST_SHOWN - LAST_SHOWN,
        LAST_SHOWN,
    )


LOOKS = {
    "none": ([], "runs every 5 s; no results yet"),
    "one": ([Check(95, SUCCESS)], "runs every 5 s; the first check succeeded"),
    "several": ([Check(90, SUCCESS), Check(95, SUCCESS)], "runs every 5 s; the last 2 checks succeeded"),
    "some": (
        [Check(90, FAILURE), Check(95, SUCCESS)],
        "runs every 5 s; 1 of the last 2 checks failed, most recently 10 s ago",
    ),
}


@pytest.mark.parametrize(("looked", "says"), LOOKS.values(), ids=LOOKS)
def test_looks_of_a_probe_are_said(looked: list[Check], says: str) -> None:
    assert description(looked, 5, 100) == says


@pytest.mark.django_db(transaction=True)
class TestOfARealPod:
    @pytest.fixture
    def world(self) -> World:
        return working_world()

    def test_life_begins_with_its_controller_and_ends_ready(self, world: World) -> None:
        name = world.all("pods")[0]["metadata"]["name"]
        found = panel(moment_of(world), f"default/{name}")
        first, *_, last = (one.what for one in (*found.facts.life.first, *found.facts.life.last))
        assert (first, last) == ("created by replicaset controller", "ready to receive traffic from Services")
        assert found.rows["steps"] == []

    def test_probes_are_drawn_look_by_look(self, world: World) -> None:
        pod = make_pod("probed").image("nginx:1.27").obj()
        pod["spec"]["containers"][0] |= {
            "readinessProbe": {"httpGet": {"port": 81}, "periodSeconds": 5},
            "livenessProbe": {"httpGet": {"port": 80}},
        }
        world.create("pods", pod)
        world.run(60)
        strips = {strip.name.split()[0]: strip for strip in panel(moment_of(world), "default/probed").facts.probes}
        assert "; the last 7 checks succeeded" in strips["liveness"].description
        assert {one.tone for one in strips["readiness"].stretches} == {"bad"}
        assert strips["readiness"].description.startswith("runs every 5 s; ")
        assert len(strips["readiness"].stretches) <= LOOKS_SHOWN

    def test_what_it_printed_is_there(self, world: World) -> None:
        name = world.all("pods")[0]["metadata"]["name"]
        (container,) = panel(moment_of(world), f"default/{name}").facts.containers
        assert container.log


def test_without_a_history_the_conditions_tell_how_far_it_is() -> None:
    pod = make_pod("web").on("worker-1").obj()
    pod["status"] = {"conditions": true("PodScheduled")}
    assert len(panel(scene(pod), "default/web").rows["steps"]) == 1
