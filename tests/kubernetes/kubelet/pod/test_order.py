"""Whose turn it is among init containers, sidecars, containers and ephemeral containers."""

import pytest

from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.rules.order import containers_to_sync
from core.kubernetes.runtime.records import Container
from tests.support.kubernetes.kubelet.pod.looks import NOW, container, look, pod, sandbox

pytestmark = pytest.mark.quick

IMAGE = "nginx:1.27"
FIRST, SECOND = {"name": "first", "image": IMAGE}, {"name": "second", "image": IMAGE}
SIDECAR = {"name": "side", "image": IMAGE, "restartPolicy": "Always"}
SLOW = SIDECAR | {"startupProbe": {"httpGet": {"port": 81}}}
DEBUG = {"ephemeralContainers": [{"name": "debug", "image": IMAGE}]}


def at(*containers: Container, inits: tuple = (FIRST, SECOND), **spec: object) -> SyncContext:
    return look(pod(inits=list(inits), spec=spec), *containers, sandbox=sandbox())


@pytest.mark.parametrize(
    ("seen", "names"),
    [
        pytest.param(at(inits=()), ["c"], id="no-init-containers"),
        pytest.param(at(), ["first"], id="the-first-begins"),
        pytest.param(at(container("first")), ["first"], id="it-runs"),
        pytest.param(at(container("first", ended=NOW, code=1)), ["first"], id="it-failed"),
        pytest.param(at(container("first", ended=NOW)), ["first", "second"], id="it-succeeded"),
        pytest.param(
            at(container("first", ended=NOW, sandbox_id="before the reboot")), ["first"], id="in-another-sandbox"
        ),
        pytest.param(
            at(container("first", ended=NOW), container("second", ended=NOW)), ["first", "second", "c"], id="all-did"
        ),
        pytest.param(at(container("c")), ["c"], id="initialization-is-the-past"),
        pytest.param(at(inits=(SIDECAR, FIRST)), ["side"], id="a-sidecar-begins"),
        pytest.param(at(container("side"), inits=(SIDECAR, FIRST)), ["side", "first"], id="a-sidecar-has-started"),
        pytest.param(at(container("side"), inits=(SLOW, FIRST)), ["side"], id="a-sidecar-has-not-started-yet"),
        pytest.param(
            at(container("side", ended=NOW), container("c"), inits=(SIDECAR, FIRST)),
            ["side", "c"],
            id="a-sidecar-that-died-holds-nobody-back",
        ),
        pytest.param(at(**DEBUG), ["debug", "first"], id="ephemeral-containers-wait-for-nobody"),
    ],
)
def test_whose_turn_it_is(seen: SyncContext, names: list[str]) -> None:
    assert [slot.name for slot in containers_to_sync(seen)] == names
