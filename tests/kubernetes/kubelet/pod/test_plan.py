"""What is next for a pod: one action, whoever asks, and nothing is changed by asking."""

import pytest

from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.plan import next_action
from core.kubernetes.runtime.records import Pull, RecordedEvent
from tests.support.kubernetes.kubelet.pod.looks import NOW, container, look, pod, sandbox, told

pytestmark = pytest.mark.quick

HERE = sandbox()
LOOPS = container(ended=NOW - 4, code=1, attempt=2, backoff=40.0, reported=True)
REFUSED, TOLD = Pull("No Name", NOW, NOW, 1, "InvalidImageName", "no"), {"c pull failed": RecordedEvent(NOW)}
BACK_OFF = "wait 36 s, because backing off for 40s because container c has exited 3 times"


@pytest.mark.parametrize(
    ("seen", "action"),
    [
        pytest.param(look(None, container(), sandbox=HERE), [], id="all-is-as-the-spec-wants-it"),
        pytest.param(
            look(pod(image="nginx:1.28"), container(ended=NOW, replaced=True), sandbox=HERE),
            ["pull nginx:1.28, because the spec changed"],
            id="what-is-told-on-the-way-is-left-out",
        ),
        pytest.param(
            look(None, LOOPS, sandbox=HERE, said={"c back-off": RecordedEvent(NOW - 4)}),
            [BACK_OFF],
            id="what-is-waited-for",
        ),
        pytest.param(
            look(pod(spec={"activeDeadlineSeconds": 500}), LOOPS, sandbox=HERE), [BACK_OFF], id="the-earliest-of-two"
        ),
        pytest.param(
            look(
                pod(image="No Name", spec={"activeDeadlineSeconds": 500}),
                sandbox=sandbox(pulls={"c": REFUSED}),
                said=TOLD,
            ),
            ["wait 500 s, because the Pod reaches activeDeadlineSeconds"],
            id="what-has-no-end-comes-last",
        ),
    ],
)
def test_what_is_next(seen: SyncContext, action: list[str]) -> None:
    found = next_action(seen)
    assert told([found] if found else []) == action
