"""What differs between two clusters, without either."""

import pytest

from core.terminal.kubectl.field_diff import Difference
from core.web.dashboard.comparing import Odd, odd_objects, odd_parts

pytestmark = pytest.mark.quick


def pod(phase="Running", **meta):
    return {"kind": "Pod", "metadata": {"name": "web", **meta}, "status": {"phase": phase}}


def objects(**pods):
    return {"pods": {f"default/{name}": found for name, found in pods.items()}}


def test_the_same_differs_in_nothing():
    assert list(odd_objects(objects(web=pod()), objects(web=pod(resourceVersion="7")))) == []


def test_a_field_is_told_with_both_its_values():
    (odd,) = odd_objects(objects(web=pod()), objects(web=pod("Failed")))
    assert odd == Odd("pods", "default/web", fields=(Difference("status.phase", "Running", "Failed"),))


def test_what_one_side_alone_has_is_told_as_a_whole():
    assert list(odd_objects(objects(a=pod()), objects(b=pod()))) == [
        Odd("pods", "default/a", only=0),
        Odd("pods", "default/b", only=1),
    ]


def test_a_heartbeat_is_no_difference():
    beats = [{"nodes": {"w": {"status": {"conditions": [{"lastHeartbeatTime": str(n)}]}}}} for n in range(2)]
    leases = [{"leases.coordination.k8s.io": {"w": {"spec": {"holder": str(n)}}}} for n in range(2)]
    assert list(odd_objects(*beats)) == list(odd_objects(*leases)) == []


def test_conditions_are_compared_by_their_types():
    first, second = {"type": "Available", "status": "True"}, {"type": "Progressing", "status": "True"}
    one, other = (
        {"deployments.apps": {"web": {"status": {"conditions": each}}}} for each in ([first, second], [second, first])
    )
    assert list(odd_objects(one, other)) == []


def test_parts_are_compared_by_their_states():
    assert list(
        odd_parts({"etcd-0": "leader", "a": "running"}, {"etcd-0": "stopped", "a": "running", "b": "running"})
    ) == [
        Odd("", "b", only=1),
        Odd("", "etcd-0", fields=(Difference("state", "leader", "stopped"),)),
    ]
