"""What fails of the simulator itself is said on the panels it concerns, and on no other."""

from typing import Any

import pytest

from core.web.dashboard.inspect.failing import failures_of, why_failed
from tests.support.web.dashboard.scene import NOW, scene

pytestmark = pytest.mark.quick


def row(component: str, node: str = "", loop: str = "", key: str = "", keys: int = 0) -> dict[str, Any]:
    about = {"component": component, "node": node, "loop": loop, "key": key, "keys": keys}
    return about | {"error": "KeyError: 'spec'", "since": NOW - 95, "tries": 7, "next_try": NOW + 33}


JOB = row("controller-manager", loop="job")
HEARTBEAT = row("kubelet", "worker-1", "heartbeat")

CONCERNED = {
    "its process": (JOB, ("controller-manager",), True),
    "the loop itself": (JOB, ("controller-manager", "", "job"), True),
    "a loop beside it": (JOB, ("controller-manager", "", "cronjob"), False),
    "another process": (JOB, ("scheduler",), False),
    "the kubelet": (HEARTBEAT, ("kubelet", "worker-1"), True),
    "the same of another node": (HEARTBEAT, ("kubelet", "worker-2"), False),
    "all on nodes": (row("worker"), ("kube-proxy", "worker-2"), True),
    "all of the control plane": (row("worker"), ("scheduler",), True),
}


@pytest.mark.parametrize(("failure", "asked", "is_concerned"), CONCERNED.values(), ids=CONCERNED)
def test_failure_concerns(failure: dict[str, Any], asked: tuple[str, ...], is_concerned: bool) -> None:
    assert bool(failures_of(scene(failures=[failure]), *asked)) is is_concerned


WHYS = {
    "a loop": (
        [JOB],
        "The job loop has not run for 1 min 35 s, although the other loops are running: KeyError: 'spec'.",
    ),
    "on one object": (
        [row("scheduler", loop="s", key="a/b", keys=1)],
        "The s loop has been failing on a/b for 1 min 35 s but still reconciles other objects: KeyError: 'spec'.",
    ),
    "on several": (
        [row("scheduler", loop="s", key="a/b", keys=3)],
        (
            "The s loop has been failing on a/b and 2 more for 1 min 35 s but still reconciles other objects: "
            "KeyError: 'spec'."
        ),
    ),
    "a role": ([row("worker")], "The Celery worker has not run any control loop for 1 min 35 s"),
    "and one besides": ([JOB, JOB], "Attempts so far: 7. The next retry is in 33 s. 1 other loop is also failing."),
    "and two besides": ([JOB] * 3, "2 other loops are also failing."),
    "due now": ([JOB | {"next_try": NOW - 1}], "The next retry is due now."),
}


@pytest.mark.parametrize(("failures", "says"), WHYS.values(), ids=WHYS)
def test_failure_is_told_with_its_error_and_its_next_try(failures: list[dict[str, Any]], says: str) -> None:
    moment = scene(failures=failures)
    why = why_failed(failures_of(moment, failures[0]["component"]))
    assert why
    assert why.is_wrong
    assert says in why.text


def test_nothing_is_said_when_nothing_fails() -> None:
    assert why_failed(()) is None
