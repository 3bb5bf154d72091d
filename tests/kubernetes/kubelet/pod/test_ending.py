"""How a pod ends: why, what is stopped when, and in which order."""

import pytest

from core.kubernetes.kubelet.pod.actions import StopContainer
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.plan import plan
from core.kubernetes.kubelet.pod.rules.termination import termination_of
from core.kubernetes.runtime.records import Container, RecordedEvent
from tests.support.kubernetes.kubelet.pod.looks import NOW, container, look, pod, sandbox, told

pytestmark = pytest.mark.quick

DELETED = {"deletionTimestamp": "1970-01-01T00:16:40Z", "deletionGracePeriodSeconds": 30}
SIDECARS = [{"name": name, "image": "nginx:1.27", "restartPolicy": "Always"} for name in ("first", "second")]
INIT = [{"name": "init", "image": "busybox"}]
ASKED = "the Pod is being deleted"


def ending(*containers: Container, meta: dict | None = DELETED, stopped: bool = False, **more: object) -> SyncContext:
    here = sandbox(stopped_at=NOW if stopped else None)
    return look(pod(meta=meta, **more), *containers, sandbox=here)


@pytest.mark.parametrize(
    ("seen", "steps"),
    [
        pytest.param(ending(container()), ["say Killing", f"stop container c, because {ASKED}"], id="told-to-stop"),
        pytest.param(
            ending(container(grace=30.0, kills_at=NOW + 7)),
            ["wait 7 s, because container c is in its termination grace period"],
            id="it-takes-its-time",
        ),
        pytest.param(
            ending(container(grace=60.0, kills_at=NOW + 50)),
            [f"stop container c, because {ASKED}"],
            id="told-to-hurry",
        ),
        pytest.param(
            ending(container(grace=30.0, ended=NOW)), [f"stop the Pod sandbox, because {ASKED}"], id="nothing-runs"
        ),
        pytest.param(ending(container(grace=30.0, ended=NOW), stopped=True), [], id="over"),
        pytest.param(look(pod(meta=DELETED)), [], id="it-never-had-a-sandbox"),
    ],
)
def test_a_deleted_pod_is_stopped(seen: SyncContext, steps: list[str]) -> None:
    assert told(plan(seen)) == steps


def stops(seen: SyncContext) -> list[tuple[str, float | None]]:
    """Whom the plan stops, and the seconds from the signal to SIGKILL; None if the signal has to wait."""
    return [(action.container, action.kill_after) for action in plan(seen) if isinstance(action, StopContainer)]


def test_sidecars_are_stopped_after_the_containers_the_last_one_first() -> None:
    sides = [container("first"), container("second")]
    assert stops(ending(container("c"), *sides, inits=SIDECARS)) == [("c", 30.0), ("second", None), ("first", None)]
    sides = [container(name, grace=30.0, deadline=NOW + 10) for name in ("first", "second")]
    assert stops(ending(container("c", grace=30.0, kills_at=NOW + 10), *sides, inits=SIDECARS)) == []
    assert stops(ending(container("c", ended=NOW), *sides, inits=SIDECARS)) == [("second", 10.0)]


@pytest.mark.parametrize(("grace", "kill_after", "runs_hook"), [(30, None, True), (0, 2.0, False)])
def test_a_hook_comes_before_sigterm_unless_there_is_no_grace(grace, kill_after, runs_hook) -> None:
    meta = DELETED | {"deletionGracePeriodSeconds": grace}
    seen = ending(container(), meta=meta, lifecycle={"preStop": {"sleep": {"seconds": 10}}})
    assert stops(seen) == [("c", kill_after)]
    assert (f"run the preStop hook of container c, because {ASKED}" in told(plan(seen))) is runs_hook


def living(
    *containers: Container, started: str = "1970-01-01T00:15:00Z", inits: list | None = None, **spec
) -> SyncContext:
    """At NOW a pod that started 100 s ago."""
    return look(pod(status={"startTime": started}, inits=inits, spec=spec), *containers, sandbox=sandbox())


@pytest.mark.parametrize(
    ("seen", "why"),
    [
        pytest.param(living(container()), "", id="it-lives"),
        pytest.param(living(container(), activeDeadlineSeconds=101), "", id="it-is-young"),
        pytest.param(
            living(container(), activeDeadlineSeconds=100), "the Pod exceeded activeDeadlineSeconds", id="too-old"
        ),
        pytest.param(
            living(container(ended=NOW, code=1), restartPolicy="Never"),
            "its containers have exited and will not restart",
            id="through",
        ),
        pytest.param(
            living(container(ended=NOW), restartPolicy="OnFailure"),
            "its containers have exited and will not restart",
            id="well",
        ),
        pytest.param(living(container(ended=NOW, code=1), restartPolicy="OnFailure"), "", id="tried-again"),
        pytest.param(living(container(ended=NOW)), "", id="always-started-again"),
        pytest.param(
            living(container("init", ended=NOW, code=1), inits=INIT, restartPolicy="Never"),
            "its containers have exited and will not restart",
            id="it-could-not-be-initialized",
        ),
        pytest.param(
            living(container("init", ended=NOW, code=255, sandbox_id="older"), inits=INIT, restartPolicy="Never"),
            "",
            id="its-initialization-was-cut-off-by-a-reboot",
        ),
    ],
)
def test_why_a_pod_ends(seen: SyncContext, why: str) -> None:
    end = termination_of(seen)
    assert (end.why if end else "") == why


def test_a_pod_that_is_too_old_says_so_before_it_is_over() -> None:
    old, ended = {"activeDeadlineSeconds": 60}, container(ended=NOW, grace=30.0)
    assert told(plan(living(ended, **old))) == [
        "say DeadlineExceeded",
        "stop the Pod sandbox, because the Pod exceeded activeDeadlineSeconds",
    ]
    said = look(
        pod(spec=old, status={"startTime": "1970-01-01T00:15:00Z"}), said={"DeadlineExceeded": RecordedEvent(0.0)}
    )
    assert told(plan(said)) == []


def test_a_sidecar_that_ends_before_the_others_is_not_started_again() -> None:
    first, second = container("first", ended=NOW, grace=30.0), container("second", grace=30.0, kills_at=NOW + 9)
    through = living(container(ended=NOW - 1), first, second, inits=SIDECARS, restartPolicy="Never")
    assert told(plan(through)) == ["wait 9 s, because container second is in its termination grace period"]


def test_a_young_pod_waits_for_its_deadline() -> None:
    assert told(plan(living(container(), activeDeadlineSeconds=160))) == [
        "wait 60 s, because the Pod reaches activeDeadlineSeconds"
    ]
