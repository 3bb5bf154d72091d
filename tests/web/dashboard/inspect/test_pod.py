"""A pod: why it runs, what its kubelet reported, and what that does next."""

from dataclasses import replace
from typing import Any

import pytest

from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.records import Config
from core.lib.kube.objects import Obj
from core.web.dashboard.inspect.kin import Owner
from core.web.dashboard.inspect.pod import facts, words
from core.web.dashboard.inspect.pod.brief import Brief
from core.web.dashboard.inspect.pod.facts import Container, End, Next, Pod
from core.web.dashboard.inspect.pod.panel import pod as panel
from tests.support.builders import make_pod
from tests.support.web.dashboard.scene import NOW, scene, stamp

pytestmark = pytest.mark.quick

BRIEF = Brief("default/web", "web", "Running", "ok", "1/1", 0, "worker-1", "10.244.1.2")
RUNNING = Pod(BRIEF, containers=(Container("app", state="running", is_ready=True),))
ENDED = End(3, "Error", 20)


def failing(word: str, **container: Any) -> Pod:
    return replace(RUNNING, brief=replace(BRIEF, word=word), containers=(Container("app", **container),))


WELL = {
    "wanted by somebody": (
        replace(RUNNING, owners=(Owner("ReplicaSet", "web-1", ""),)),
        (
            "Why is it running here? The scheduler assigned it to worker-1, and the kubelet there keeps its "
            "containers running. ReplicaSet web-1 manages this Pod."
        ),
    ),
    "made by hand": (RUNNING, "No controller manages this Pod, so it is not replaced if it is lost"),
    "being made": (
        failing("ContainerCreating"),
        "Why is it ContainerCreating? The kubelet on worker-1 is still working on this Pod.",
    ),
    "done": (
        failing("Completed", state="terminated", ended=End(0, "Completed", 3)),
        (
            "Why is it not running? The Pod has completed: its containers exited with code 0. The object remains "
            "so that you can read its status and logs."
        ),
    ),
}


@pytest.mark.parametrize(("pod", "says"), WELL.values(), ids=WELL)
def test_pod_that_is_as_it_should_be_says_why_it_is_so(pod: Pod, says: str) -> None:
    assert says in words.why(pod).text
    assert not words.why(pod).is_wrong


NEXT = {
    "nothing": (None, ""),
    "something": (Next("pull nginx:1.28", "the spec changed"), "next: pull nginx:1.28, because the spec changed"),
    "a pause": (Next("", "back-off", 36.2), "waiting another 36 s: back-off"),
    "a change": (Next("", "No Name names no image"), "waiting: No Name names no image"),
}


@pytest.mark.parametrize(("what", "says"), NEXT.values(), ids=NEXT)
def test_what_its_kubelet_does_next_is_said(what: Next | None, says: str) -> None:
    assert words.upcoming(what) == says


def reported(**state: Any) -> Obj:
    """A pod on worker-1 whose container is reported to be in `state`."""
    pod = make_pod("web").on("worker-1").created(stamp(100)).init().ip("10.244.1.2").phase("Running").obj()
    pod["status"]["containerStatuses"] = [
        {"name": "app", "containerID": "containerd://1", "state": state, "restartCount": 2, "ready": "running" in state}
    ]
    return pod


class TestFacts:
    def test_containers_are_as_reported_with_those_that_begin_first(self) -> None:
        found = facts.read(scene(reported(running={"startedAt": stamp(60)})), "default", "web")
        init, app = found.containers
        assert (init.name, init.state, init.is_made) == ("init0", "waiting", False)
        assert (app.state, app.age, app.restarts, app.is_ready, app.is_made) == ("running", 60, 2, True, True)
        assert (found.age, found.brief.address) == (100, "10.244.1.2")

    def test_last_end_is_remembered_while_it_waits(self) -> None:
        pod = reported(waiting={"reason": "CrashLoopBackOff", "message": "back-off 10s"})
        pod["status"]["containerStatuses"][0]["lastState"] = {"terminated": {"exitCode": 3, "finishedAt": stamp(20)}}
        app = facts.read(scene(pod), "default", "web").containers[1]
        assert (app.reason, app.message, app.ended) == ("CrashLoopBackOff", "back-off 10s", ENDED)

    def test_steps_are_in_the_order_in_which_they_come_true(self) -> None:
        pod = reported()
        pod["status"]["conditions"] = [
            {"type": "Ready", "status": "False", "message": "containers with unready status: [app]"},
            {"type": "PodScheduled", "status": "True", "lastTransitionTime": stamp(99)},
            {"type": "DisruptionTarget", "status": "True"},
        ]
        scheduled, ready = facts.read(scene(pod), "default", "web").steps
        assert (scheduled.type, scheduled.is_done, scheduled.age) == ("PodScheduled", True, 99)
        assert (ready.type, ready.is_done, ready.message) == ("Ready", False, "containers with unready status: [app]")


class TestNext:
    """The kubelet's plan, made anew by whoever looks."""

    def test_changed_image_is_pulled_next(self) -> None:
        moment = scene(make_pod("web").on("worker-1").image("nginx:1.28").obj(), disks=[disk := Disk("worker-1")])
        runtime = Runtime(disk, "instant", lambda *_: None)
        sandbox = runtime.run_pod_sandbox("default/web", "uid-default-web", "10.244.1.2", NOW - 70)
        made = runtime.create_container(sandbox, "app", Config("nginx:1.27"), NOW - 60)
        runtime.stop_container(replace(runtime.start_container(made, NOW - 60), replaced=True), NOW - 1, 0)
        disk.take_changes()
        assert facts.read(moment, "default", "web").next == Next("pull nginx:1.28", "the spec changed")
        assert panel(moment, "default/web").rows["upcoming"] == "next: pull nginx:1.28, because the spec changed"
        assert not disk.changed, "to ask changes nothing"

    def test_who_is_not_heard_promises_nothing(self) -> None:
        pod = make_pod("web").on("worker-1").image("nginx:1.27").obj()
        assert facts.read(scene(pod), "default", "web").next
        assert facts.read(scene(pod, states={"kubelet/worker-1": "stopped"}), "default", "web").next is None

    def test_nothing_is_next_for_what_is_over_or_has_no_node(self) -> None:
        over, unbound = make_pod("a").on("worker-1").phase("Succeeded").obj(), make_pod("b").obj()
        assert [facts.read(scene(pod), "default", pod["metadata"]["name"]).next for pod in (over, unbound)] == [
            None
        ] * 2


def test_steps_are_said_by_what_they_mean() -> None:
    pod = reported(running={})
    pod["status"]["conditions"] = [{"type": kind, "status": "True"} for kind in reversed(facts.STEPS)]
    assert [meaning for meaning, _ in panel(scene(pod), "default/web").rows["steps"]] == [
        "a node assignment",
        "a sandbox with networking",
        "completed init containers",
        "ready containers",
        "the Ready condition",
    ]


def test_containers_can_be_killed_while_they_run_and_are_heard_of() -> None:
    up = reported(running={})
    assert [act.text for act in panel(scene(up), "default/web").acts] == ["Kill containers"]
    assert panel(scene(up, states={"node/worker-1": "stopped"}), "default/web").acts == ()
    assert panel(scene(reported(waiting={})), "default/web").acts == ()
