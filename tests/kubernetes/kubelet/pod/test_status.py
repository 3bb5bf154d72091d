"""What the API server is told of a pod: phase, conditions, containers."""

import pytest

from core.kubernetes.kubelet.pod.actions import Wait
from core.kubernetes.kubelet.pod.conditions import CONDITIONS
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.rules.termination import termination_of
from core.kubernetes.kubelet.pod.status import pod_status
from core.kubernetes.runtime.records import Container
from core.lib.kube.objects import Obj
from tests.support.kubernetes.kubelet.pod.looks import NOW, container, look, pod, sandbox

pytestmark = pytest.mark.quick

MAIN, OTHER = {"name": "c", "image": "nginx:1.27"}, {"name": "a", "image": "nginx:1.27"}
INIT, SIDECAR = (
    {"name": "init", "image": "nginx:1.27"},
    {"name": "side", "image": "nginx:1.27", "restartPolicy": "Always"},
)


def at(*containers: Container, inits: tuple = (), two: bool = False, **spec: object) -> SyncContext:
    body = {"containers": [MAIN, OTHER] if two else [MAIN], **spec}
    return look(pod(inits=list(inits), spec=body), *containers, sandbox=sandbox())


def status_of(seen: SyncContext, *waits: Wait) -> Obj:
    runs = any(slot.runs(seen.now) for slot in seen.containers)
    return pod_status(seen, waits, None if runs else termination_of(seen))


@pytest.mark.parametrize(
    ("seen", "phase"),
    [
        pytest.param(look(), "Pending", id="nothing-is-there"),
        pytest.param(at(), "Pending", id="a-sandbox"),
        pytest.param(at(container(started_at=None)), "Pending", id="created"),
        pytest.param(at(container()), "Running", id="it-runs"),
        pytest.param(at(container(), two=True), "Pending", id="one-of-two-runs"),
        pytest.param(at(container(ended=NOW, code=1)), "Running", id="it-will-be-started-again"),
        pytest.param(at(container(ended=NOW), restartPolicy="Never"), "Succeeded", id="it-succeeded"),
        pytest.param(at(container(ended=NOW, code=1), restartPolicy="Never"), "Failed", id="it-failed"),
        pytest.param(
            at(container(ended=NOW), container("a", ended=NOW, code=1), two=True, restartPolicy="Never"),
            "Failed",
            id="one-of-two-failed",
        ),
        pytest.param(at(container("init"), inits=(INIT,)), "Pending", id="initializing"),
        pytest.param(
            at(container("init", ended=NOW, code=1), inits=(INIT,), restartPolicy="Never"),
            "Failed",
            id="initialization-failed",
        ),
        pytest.param(
            at(container("side"), container(ended=NOW), inits=(SIDECAR,), restartPolicy="Never"),
            "Running",
            id="a-sidecar-is-still-to-end",
        ),
        pytest.param(
            at(container("side", ended=NOW, code=137), container(ended=NOW), inits=(SIDECAR,), restartPolicy="Never"),
            "Succeeded",
            id="a-sidecar-s-end-counts-for-nothing",
        ),
    ],
)
def test_the_phase_is_what_the_containers_amount_to(seen: SyncContext, phase: str) -> None:
    assert status_of(seen)["phase"] == phase


def conditions(seen: SyncContext) -> dict[str, tuple[str, str, str]]:
    found = status_of(seen)["conditions"]
    return {each["type"]: (each["status"], each.get("reason", ""), each.get("message", "")) for each in found}


@pytest.mark.parametrize(
    ("seen", "kind", "told"),
    [
        pytest.param(look(), "PodReadyToStartContainers", ("False", "", ""), id="no-sandbox"),
        pytest.param(at(), "PodReadyToStartContainers", ("True", "", ""), id="a-sandbox"),
        pytest.param(
            at(),
            "Ready",
            ("False", "ContainersNotReady", "containers with unready status: [c]"),
            id="nothing-runs",
        ),
        pytest.param(at(container()), "Ready", ("True", "", ""), id="it-runs"),
        pytest.param(
            at(inits=(INIT,)),
            "Initialized",
            ("False", "ContainersNotInitialized", "containers with incomplete status: [init]"),
            id="initializing",
        ),
        pytest.param(at(container(), inits=(INIT,)), "Initialized", ("True", "", ""), id="it-has-begun"),
        pytest.param(
            at(container(ended=NOW), restartPolicy="Never"), "Ready", ("False", "PodCompleted", ""), id="completed"
        ),
        pytest.param(
            at(container(ended=NOW), restartPolicy="Never"), "Initialized", ("True", "PodCompleted", ""), id="it-was"
        ),
        pytest.param(
            at(container(ended=NOW, code=1), restartPolicy="Never"),
            "ContainersReady",
            ("False", "PodFailed", ""),
            id="failed",
        ),
        pytest.param(
            at(container(), readinessGates=[{"conditionType": "example.com/x"}]),
            "Ready",
            (
                "False",
                "ReadinessGatesNotReady",
                'corresponding condition of pod readiness gate "example.com/x" does not exist.',
            ),
            id="a-gate-is-closed",
        ),
    ],
)
def test_conditions_say_why(seen: SyncContext, kind: str, told: tuple[str, str, str]) -> None:
    assert conditions(seen)[kind] == told


def test_conditions_of_others_stand_first() -> None:
    theirs = {"type": "example.com/x", "status": "True", "lastProbeTime": None, "lastTransitionTime": None}
    ours = {"type": "PodScheduled", "status": "True", "lastTransitionTime": "1970-01-01T00:00:09Z"}
    found = status_of(look(pod(status={"conditions": [ours, theirs]})))["conditions"]
    assert found[0] == theirs
    assert [each["type"] for each in found[1:]] == list(CONDITIONS)
    assert found[-1]["lastTransitionTime"] == "1970-01-01T00:00:09Z", "it did not turn"


@pytest.mark.parametrize(
    ("seen", "waits", "state", "last"),
    [
        pytest.param(at(), (), {"waiting": {"reason": "ContainerCreating"}}, {}, id="being-created"),
        pytest.param(at(inits=(INIT,)), (), {"waiting": {"reason": "PodInitializing"}}, {}, id="initializing"),
        pytest.param(
            at(),
            (Wait(None, "", "c", "ErrImagePull", "no"),),
            {"waiting": {"reason": "ErrImagePull", "message": "no"}},
            {},
            id="something-is-in-the-way",
        ),
        pytest.param(at(container()), (), {"running": {"startedAt": "1970-01-01T00:15:00Z"}}, {}, id="running"),
        pytest.param(
            at(container(ended=NOW, code=3)),
            (Wait(None, "", "c", "CrashLoopBackOff", "back-off"),),
            {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off"}},
            {"exitCode": 3, "reason": "Error", "finishedAt": "1970-01-01T00:16:40Z"},
            id="ended-and-waiting",
        ),
    ],
)
def test_the_state_of_a_container(seen: SyncContext, waits: tuple[Wait, ...], state: Obj, last: Obj) -> None:
    (found,) = status_of(seen, *waits)["containerStatuses"]
    assert found["state"] == state
    assert last.items() <= found["lastState"].get("terminated", {}).items()


@pytest.mark.parametrize(
    ("seen", "group", "flags"),
    [
        pytest.param(at(container()), "containerStatuses", (True, True), id="running"),
        pytest.param(at(container(ended=NOW)), "containerStatuses", (False, False), id="ended"),
        pytest.param(at(container("init"), inits=(INIT,)), "initContainerStatuses", (True, False), id="initializing"),
        pytest.param(
            at(container("init", ended=NOW), inits=(INIT,)), "initContainerStatuses", (False, True), id="initialized"
        ),
        pytest.param(
            at(container("side", ended=NOW), inits=(SIDECAR,)),
            "initContainerStatuses",
            (False, False),
            id="dead-sidecar",
        ),
    ],
)
def test_whether_a_container_has_started_and_is_ready(seen: SyncContext, group: str, flags: tuple[bool, bool]) -> None:
    (found,) = status_of(seen)[group]
    assert (found["started"], found["ready"]) == flags


BURSTABLE = {"requests": {"cpu": "50m", "memory": "32Mi"}}


@pytest.mark.parametrize(
    ("asked", "told"),
    [
        pytest.param([{}], {}, id="nothing"),
        pytest.param([BURSTABLE], BURSTABLE, id="one container"),
        pytest.param([BURSTABLE, BURSTABLE], {"requests": {"cpu": "100m", "memory": "64Mi"}}, id="together"),
        pytest.param(
            [{"limits": {"cpu": "1"}, "requests": {"cpu": "1"}}],
            {"limits": {"cpu": "1"}, "requests": {"cpu": "1"}},
            id="limits",
        ),
    ],
)
def test_what_is_set_aside_for_a_pod(asked: list[dict], told: dict) -> None:
    containers = [{"name": f"c{number}", "image": "x", "resources": each} for number, each in enumerate(asked)]
    status = status_of(look(pod(spec={"containers": containers})))
    assert status.get("resources", {}) == told
    assert status.get("allocatedResources", {}) == told.get("requests", {})


def test_the_address_stays_when_the_sandbox_has_gone() -> None:
    assert status_of(at(container()))["podIP"] == "10.244.1.2"
    assert (
        status_of(look(pod(status={"podIP": "10.244.1.2"}), sandbox=sandbox(stopped_at=NOW)))["podIP"] == "10.244.1.2"
    )
    assert "podIP" not in status_of(look(sandbox=sandbox(ready_at=NOW + 1)))
