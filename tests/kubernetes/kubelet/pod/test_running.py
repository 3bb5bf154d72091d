"""While a process runs, and once it has ended: changes, hooks, probes, restarts, back-offs."""

import pytest

from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.plan import plan
from core.kubernetes.runtime.records import Container, RecordedEvent
from core.linux.kernel.state import TaskState
from tests.support.kubernetes.kubelet.pod.looks import NOW, container, look, pod, sandbox, told

pytestmark = pytest.mark.quick

HOOK = {"postStart": {"exec": {"command": ["sh", "-c", "exit 1"]}}}
PROBE = {"tcpSocket": {"port": 80}, "periodSeconds": 10}
LIMIT = {"resources": {"limits": {"memory": "64Mi"}}}
EXIT = {"cluster-viz.dev/exit-after": "200"}


def running(
    *containers: Container, said: dict[str, RecordedEvent] | None = None, now: float = NOW, **more: object
) -> SyncContext:
    return look(pod(**more), *(containers or (container(),)), sandbox=sandbox(), said=said, now=now)


@pytest.mark.parametrize(
    ("seen", "steps"),
    [
        pytest.param(running(), [], id="nothing-changed"),
        pytest.param(
            running(image="nginx:1.28"),
            ["say Killing", "stop container c, because the spec changed"],
            id="another-image",
        ),
        pytest.param(
            running(container(grace=30.0, replaced=True, kills_at=NOW + 9), image="nginx:1.28"),
            ["wait 9 s, because container c is in its termination grace period"],
            id="it-was-told-to-stop-for-another-image",
        ),
        pytest.param(
            running(annotations=EXIT),
            ["change the limits of container c, because the Pod's spec has new limits"],
            id="another-annotation",
        ),
        pytest.param(
            running(**LIMIT),
            ["change the limits of container c, because the Pod's spec has new limits"],
            id="another-memory-limit",
        ),
        pytest.param(
            running(lifecycle=HOOK),
            ["run the postStart hook of container c, because the container is running"],
            id="it-has-a-hook",
        ),
        pytest.param(
            running(container(task=TaskState(reports={"postStart": {}})), lifecycle=HOOK),
            ["wait, because the postStart hook of container c is running"],
            id="its-hook-runs",
        ),
        pytest.param(
            running(container(task=TaskState(reports={"postStart": {"error": "no"}})), lifecycle=HOOK),
            ["say FailedPostStartHook", "say Killing", "stop container c, because its postStart hook failed"],
            id="its-hook-failed",
        ),
    ],
)
def test_what_is_done_under_a_running_process(seen: SyncContext, steps: list[str]) -> None:
    assert told(plan(seen)) == steps


def probed(
    kind: str, success: bool, *, said: dict[str, RecordedEvent] | None = None, grace: float | None = None
) -> SyncContext:
    """A container that has run for 100 s with one probe, whose latest check has just settled its result."""
    history = [[NOW * 1e6, "success" if success else "failure"]]
    report = {"first": (NOW - 100) * 1e6, "success": success, "history": history, "message": ""}
    stopping = {"grace": grace, "kills_at": NOW + 3} if grace else {}
    record = container(task=TaskState(reports={kind: report}), **stopping)
    return running(record, said=said, **{f"{kind}Probe": PROBE})


@pytest.mark.parametrize(
    ("seen", "steps"),
    [
        pytest.param(
            running(readinessProbe=PROBE),
            ["start the probes of container c, because the container is running"],
            id="not-begun",
        ),
        pytest.param(probed("readiness", True), [], id="all-is-well"),
        pytest.param(
            probed("readiness", False),
            ["say Unhealthy", "wait 10 s, because the readiness probe of container c runs again"],
            id="not-ready",
        ),
        pytest.param(
            probed("readiness", False, said={"c readiness": RecordedEvent(NOW)}),
            ["wait 10 s, because the readiness probe of container c runs again"],
            id="not-ready-as-told",
        ),
        pytest.param(
            probed("liveness", False, said={"c liveness": RecordedEvent(NOW)}),
            ["say Killing", "stop container c, because its liveness probe failed"],
            id="not-alive",
        ),
        pytest.param(
            probed("startup", False, said={"c startup": RecordedEvent(NOW)}),
            ["say Killing", "stop container c, because its startup probe failed"],
            id="never-started",
        ),
        pytest.param(
            probed("liveness", False, grace=30.0),
            ["wait 3 s, because container c is in its termination grace period"],
            id="nobody-minds-when-it-is-being-stopped",
        ),
    ],
)
def test_what_follows_from_a_probe(seen: SyncContext, steps: list[str]) -> None:
    assert told(plan(seen)) == steps


def ended(
    *, policy: str = "Always", image: str = "nginx:1.27", said: dict[str, RecordedEvent] | None = None, **more
) -> SyncContext:
    """A container that ended 5 s ago with code 1, after 95 s; its sidecar-less pod has another that runs."""
    two = [{"name": "c", "image": image}, {"name": "other", "image": "nginx:1.27"}]
    record = container(**{"ended": NOW - 5, "code": 1, "reported": True, "backoff": 10.0, **more})
    return running(record, container("other"), said=said, spec={"restartPolicy": policy, "containers": two})


def again(why: str) -> list[str]:
    """A new attempt, for that reason."""
    start = "start container c, because the container has been created"
    return ["say Pulled", f"create container c, because {why}", "say Created", start]


@pytest.mark.parametrize(
    ("seen", "steps"),
    [
        pytest.param(
            ended(reported=False),
            ["wait 0 s, because the exit of container c is reported before the restart"],
            id="the-api-server-hears-of-it-first",
        ),
        pytest.param(
            ended(),
            ["say BackOff", "wait 5 s, because backing off for 10s because container c has exited once"],
            id="back-off",
        ),
        pytest.param(
            ended(said={"c back-off": RecordedEvent(NOW - 5)}, attempt=3, backoff=40.0),
            ["wait 35 s, because backing off for 40s because container c has exited 4 times"],
            id="back-off-as-told",
        ),
        pytest.param(
            ended(backoff=0.0), again("it exited, and its restartPolicy is Always"), id="at-once-the-first-time"
        ),
        pytest.param(
            ended(started_at=NOW - 700), again("it exited, and its restartPolicy is Always"), id="forgiven-after-10-min"
        ),
        pytest.param(
            ended(policy="OnFailure", backoff=0.0),
            again("it exited, and its restartPolicy is OnFailure"),
            id="on-failure",
        ),
        pytest.param(ended(policy="OnFailure", code=0), [], id="on-failure-but-it-succeeded"),
        pytest.param(ended(policy="Never"), [], id="never"),
        pytest.param(
            ended(policy="Never", replaced=True), again("the spec changed"), id="replaced-whatever-the-policy"
        ),
        pytest.param(ended(policy="Never", image="busybox"), [], id="changed-too-late"),
    ],
)
def test_what_becomes_of_a_container_that_has_ended(seen: SyncContext, steps: list[str]) -> None:
    assert told(plan(seen)) == steps


def test_a_restart_carries_twice_the_back_off() -> None:
    _, created, *_ = plan(ended(backoff=20.0, ended=NOW - 20))
    assert (created.attempt, created.backoff) == (1, 40.0)


def test_a_new_image_begins_a_new_back_off() -> None:
    _, created, *_ = plan(ended(backoff=20.0, image="busybox"))
    assert (created.attempt, created.backoff, created.config.image) == (1, 10.0, "busybox")
