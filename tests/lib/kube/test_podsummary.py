"""A pod's STATUS, READY and RESTARTS, by the cases of printPod and its tests (kubernetes `pkg/printers/internalversion`)."""

from typing import Any

import pytest

from core.kubernetes.apiserver.tables import table
from core.lib.kube.objects import Obj
from core.lib.kube.podsummary import summary
from core.web.dashboard.feed.compact import compact
from tests.support.lib.kube.pods import pod, state, up

DELETED = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
GATED = {"type": "PodScheduled", "status": "False", "reason": "SchedulingGated"}
READY, INITIALIZED = {"type": "Ready", "status": "True"}, {"type": "Initialized", "status": "True"}


def waits(name: str, reason: str = "", restarts: int = 0, **more: Any) -> Obj:
    return state(name, restarts, waiting={"reason": reason}, **more)


def ended(name: str, code: int = 0, reason: str = "", signal: int = 0, restarts: int = 0) -> Obj:
    return state(name, restarts, terminated={"exitCode": code, "reason": reason, "signal": signal})


PAST = (ended("a"), ended("b"))

TOLD = {
    # what is told of a pod → its line in `kubectl get pods`
    "pending": (pod("Pending"), "0/1 Pending 0"),
    "gated": (pod("Pending", conditions=[GATED]), "0/1 SchedulingGated 0"),
    "creating": (pod("Pending", waits("c", "ContainerCreating")), "0/1 ContainerCreating 0"),
    "running": (pod("Running", up("c")), "1/1 Running 0"),
    "one of two is not ready": (pod("Running", up("c"), state("d", running={})), "1/2 Running 0"),
    "crash loop": (pod("Running", waits("c", "CrashLoopBackOff", 4)), "0/1 CrashLoopBackOff 4"),
    "restarts of all": (pod("Running", up("c", 3), up("d", 2)), "2/2 Running 5"),
    "completed": (pod("Succeeded", ended("c", 0, "Completed")), "0/1 Completed 0"),
    "failed": (pod("Failed", ended("c", 1, "Error")), "0/1 Error 0"),
    "ended without a reason": (pod("Failed", ended("c", 3)), "0/1 ExitCode:3 0"),
    "ended by a signal": (pod("Failed", ended("c", 137, "", 9)), "0/1 Signal:9 0"),
    "evicted": (pod("Failed", reason="Evicted"), "0/1 Evicted 0"),
    "one done, one runs": (pod("Running", ended("c", 0, "Completed"), up("d"), conditions=[READY]), "1/2 Running 0"),
    "one done, one runs, not ready": (pod("Running", ended("c", 0, "Completed"), up("d")), "1/2 NotReady 0"),
    "one done, one failed": (pod("Failed", ended("c", 0, "Completed"), ended("d", 1, "Error")), "0/2 Error 0"),
    "one done, one failed, one runs": (
        pod("Running", ended("c", 0, "Completed"), ended("d", 137, "OOMKilled"), up("e")),
        "1/3 OOMKilled 0",
    ),
    "first init container": (pod("Pending", waits("c"), inits=(waits("a", "PodInitializing"),)), "0/2 Init:0/3 0"),
    "second init container": (pod("Pending", waits("c"), inits=(ended("a"), waits("b"))), "0/2 Init:1/3 0"),
    "init container failed": (pod("Pending", waits("c"), inits=(ended("a", 1, "Error"),)), "0/2 Init:Error 0"),
    "init container by a signal": (pod("Pending", waits("c"), inits=(ended("a", 1, "", 9),)), "0/2 Init:Signal:9 0"),
    "init container is not pulled": (
        pod("Pending", waits("c", "PodInitializing"), inits=(waits("a", "ImagePullBackOff"),)),
        "0/2 Init:ImagePullBackOff 0",
    ),
    "restarts of init containers while they are at it": (
        pod("Pending", waits("c"), inits=(ended("a", restarts=2), waits("b", "CrashLoopBackOff", 3), waits("s"))),
        "0/2 Init:CrashLoopBackOff 5",
    ),
    "and no longer when they are done": (
        pod("Running", up("c", 1), inits=(ended("a", restarts=2), ended("b", restarts=3), up("s", 4))),
        "2/2 Running 5",
    ),
    "sidecar has not started": (pod("Pending", waits("c"), inits=(*PAST, waits("s"))), "0/2 Init:2/3 0"),
    "sidecar runs, not ready": (
        pod("Running", up("c"), inits=(*PAST, state("s", running={}) | {"started": True})),
        "1/2 Running 0",
    ),
    "sidecar crashes beside a running container": (
        pod("Running", up("c"), inits=(*PAST, waits("s", "CrashLoopBackOff", 2)), conditions=[INITIALIZED]),
        "1/2 Init:CrashLoopBackOff 2",
    ),
    "being deleted": (pod("Running", up("c"), meta=DELETED), "1/1 Terminating 0"),
    "ended before it was deleted": (pod("Succeeded", ended("c", 0, "Completed"), meta=DELETED), "0/1 Completed 0"),
    "deleted on a lost node": (pod("Running", up("c"), meta=DELETED, reason="NodeLost"), "1/1 Unknown 0"),
}


@pytest.mark.parametrize(("obj", "line"), TOLD.values(), ids=TOLD)
def test_line_of_a_pod_is_that_of_the_real_server(obj: Obj, line: str) -> None:
    found = summary(obj)
    assert f"{found.ready}/{found.total} {found.word} {found.restarts}" == line


@pytest.mark.parametrize(("obj", "line"), TOLD.values(), ids=TOLD)
def test_picture_says_what_kubectl_says(obj: Obj, line: str) -> None:
    _, ready, word, restarts, *_ = table("pods", [obj], 1_767_225_600.0, {})["rows"][0]["cells"]
    shown = compact("pods", obj)
    assert shown is not None
    assert f"{shown['dots'].count('r')}/{len(shown['dots'])} {shown['word']} {shown['restarts']}" == line
    assert f"{ready} {word} {restarts}" == line


def test_last_restart_is_the_newest() -> None:
    found = summary(
        pod("Running", up("c", 1, last="2026-01-01T00:00:05Z"), up("d", 2, last="2026-01-01T00:00:03Z"), up("e"))
    )
    assert found.restarted == 1_767_225_605.0
    assert summary(pod("Running", up("c"))).restarted == 0
