"""A loop has one name, told in four ways."""

import pytest

from core.kubernetes.client.loopid import LoopId

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("loop", "target", "speaker", "text"),
    [
        (LoopId("scheduler", "", "scheduler"), "scheduler", "scheduler", "scheduler"),
        (LoopId("controller-manager", "", "job"), "controller-manager", "job", "controller-manager/job"),
        (LoopId("kubelet", "n1", "kubelet"), "kubelet/n1", "kubelet", "kubelet/n1"),
        (LoopId("kubelet", "n1", "heartbeat"), "kubelet/n1", "kubelet", "kubelet/n1/heartbeat"),
    ],
    ids=["alone in its process", "one of many", "on a node", "beside another on a node"],
)
def test_a_loop_is_called(loop, target, speaker, text):
    assert (loop.target, loop.short_name, str(loop)) == (target, speaker, text)


def test_a_controller_has_its_name_in_a_standby_too():
    assert LoopId("controller-manager-2", "", "job").title == "job controller"
