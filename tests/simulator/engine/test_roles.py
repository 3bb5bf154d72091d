"""Stored data names two worker roles, although one host runs the whole cluster."""

import pytest

from core.kubernetes.client import LoopId
from core.models import Failure
from tests.support.world import World

pytestmark = pytest.mark.django_db


def test_a_failure_is_stored_with_the_role_of_its_component():
    host = World(members=1, workers=1).host
    for loop in (LoopId("scheduler", "", "scheduler"), LoopId("kubelet", "worker-1", "pods")):
        host.failures.loop_failed(loop, LookupError("broken"), host.now())
    host.transport.execute((), host.save)
    assert dict(Failure.objects.values_list("component", "role")) == {"scheduler": "control-plane", "kubelet": "nodes"}
