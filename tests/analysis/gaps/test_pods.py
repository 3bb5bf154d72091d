"""Which Pods wait for the scheduler or a kubelet."""

import pytest

from core.analysis.gaps import gaps_of
from core.lib.kube.pods import MIRROR
from tests.support.analysis.gaps import line_of
from tests.support.builders import make_pod
from tests.support.web.dashboard.scene import scene, stamp

pytestmark = pytest.mark.quick

DELETED = {"deletionTimestamp": stamp(5), "deletionGracePeriodSeconds": 30}
UNSCHEDULABLE = {"conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}]}
BOUND, RUNNING = {"nodeName": "worker-1"}, {"phase": "Running"}


def pod(metadata, spec, status):
    made = make_pod("solo").obj()
    return made | {"metadata": made["metadata"] | metadata, "spec": made["spec"] | spec, "status": status}


@pytest.mark.parametrize(
    ("metadata", "spec", "status", "expected"),
    [
        ({}, {}, {}, "scheduler solo: 1 Pod has no node yet"),
        ({}, {}, UNSCHEDULABLE, "scheduler solo: 1 Pod fits on no node"),
        ({}, {"schedulerName": "other"}, {}, None),
        ({}, {"schedulingGates": [{"name": "quota"}]}, {}, None),
        (DELETED, {}, {}, None),
        ({}, BOUND, {}, "pod-workers@worker-1 solo: 1 Pod is not running yet"),
        ({}, {"nodeName": "nowhere"}, {}, None),
        ({}, BOUND, RUNNING, None),
        ({}, BOUND, {"phase": "Failed"}, None),
        ({"annotations": {MIRROR: "hash"}}, BOUND, {}, None),
        (DELETED, BOUND, RUNNING, "pod-workers@worker-1 solo: 1 Pod is still terminating"),
        (DELETED | {"deletionGracePeriodSeconds": 0, "finalizers": ["example.com/keep"]}, BOUND, RUNNING, None),
    ],
)
def test_a_pod_waits_only_for_a_loop_that_exists(metadata, spec, status, expected):
    gaps = gaps_of(scene(pod(metadata, spec, status)))
    assert [(line_of(gap), gap.held_by) for gap in gaps] == ([(expected, None)] if expected else [])


def test_the_pods_of_a_custom_owner_are_no_garbage():
    owner = {"apiVersion": "example.com/v1", "kind": "StatefulSet", "name": "db", "uid": "1", "controller": True}
    assert gaps_of(scene(pod({"ownerReferences": [owner]}, BOUND, RUNNING))) == []


def test_an_unreadable_pod_hides_no_other_gap(monkeypatch):
    monkeypatch.setattr("core.lib.kube.unreadable.guard.is_strict", False)
    broken = pod({"name": "broken", "uid": "2"}, {}, {"conditions": 7})
    assert [gap.key for gap in gaps_of(scene(broken, pod({}, {}, {})))] == ["default/solo"]
