"""What a fault cost, from spans of a few lines: one of three pods of `web` is on each worker, and worker-1 dies at 100."""

from typing import Any

import pytest

from core.analysis.incidents.impact import Write, measure
from core.analysis.incidents.impact.first_detection import Detection
from core.analysis.incidents.impact.serialization import report_of
from core.analysis.incidents.impact.shortfalls import Shortfall
from core.journal.events import Intervened, RequestAnswered
from core.lib.kube.objects import Key
from tests.support.analysis.incidents.impact.spans import DEAD_NODE, ELECTED, REPLICASET, pod, span, write

pytestmark = pytest.mark.quick


def test_a_dead_node_is_noticed_by_the_node_controller_and_its_pod_moves():
    cost = measure(span("kill", "node/worker-1", *DEAD_NODE))
    assert cost.noticed == Detection(140, "the node-controller", "marked worker-1 as not ready")
    (move,) = cost.moves
    assert move == ("default/web-1", "worker-1", 440, "default/web-4", "worker-2", 443)
    assert cost.away == (100, 443, (Shortfall("default/web", 2, 3),), ())


def test_a_third_of_all_connections_fails_until_the_endpoint_is_taken_out():
    (strip,) = measure(span("kill", "node/worker-1", *DEAD_NODE)).strips
    assert [(piece.start, piece.end, *piece.share) for piece in strip.pieces] == [(100, 140, 2, 3), (140, 500, 2, 2)]
    assert strip.failing == pytest.approx(40 / 3)


def test_what_is_still_missing_has_not_come_back():
    cost = measure(span("kill", "node/worker-1", *DEAD_NODE[:3], until=200.0))
    assert cost.away == (100, None, (Shortfall("default/web", 2, 3),), (Shortfall("default/web", 2, 3),))
    assert cost.moves == ()


def test_a_pod_that_nobody_wants_any_more_did_not_move():
    scaled = REPLICASET | {"spec": {"replicas": 2}}
    happened = write(200, "replicasets.apps", scaled), write(200, "pods", pod("web-1", "worker-1", leaving=True))
    assert measure(span("pause", "scheduler", *happened)).moves == ()


def test_without_the_leader_nothing_is_written_until_another_is_elected():
    cost = measure(span("kill", "etcd-0", *ELECTED))
    assert cost.noticed == Detection(101.2, "etcd-2", "reached its election timeout and started an election")
    assert cost.away == (100, 101.3, (Shortfall("etcd", 0, 1),), ())


def test_a_follower_is_not_missed():
    cost = measure(span("kill", "etcd-1"))
    assert (cost.noticed, cost.away) == (None, None)


def test_a_leader_that_reaches_too_few_writes_nothing():
    cuts = frozenset({frozenset(("etcd-0", "etcd-1"))})
    assert measure(span("partition", "etcd-0", peer="etcd-2", cuts=cuts)).away == (
        100, None, (Shortfall("etcd", 0, 1),), (Shortfall("etcd", 0, 1),)
    )  # fmt: skip
    assert measure(span("partition", "etcd-0", peer="etcd-2")).away is None


def test_a_fault_ends_with_what_heals_it_and_other_faults_are_named():
    others = (120, Intervened("kill", "scheduler")), (130, Intervened("restart", "node/worker-1"))
    cost = measure(span("kill", "node/worker-1", *others))
    assert cost.healed == 130
    assert [one.event.target for one in cost.others] == ["scheduler"]


def request(**more: Any) -> RequestAnswered:
    return RequestAnswered("admin", more.pop("verb", "create"), "pods", **more)


def test_requests_are_counted_once_however_long_they_waited():
    told = (
        (101, request(waits="etcd", patience=7.0)),
        (103, request(code=201, of=2, waited=2.0, revision=8)),
        (104, request(code=500)),
        (105, request(verb="get", code=500)),
    )
    found = measure(span("kill", "etcd-0", *told, changes=2)).requests
    assert found == (2, 1, 1, 2.0, 0.5)


def test_a_bill_counts_from_the_fault():
    bill = report_of(measure(span("kill", "node/worker-1", *DEAD_NODE)))
    assert bill["fault"]["at"] == 100
    assert (bill["noticed"]["after"], bill["missing"]["back"], bill["moved"][0]["left"]) == (40, 343, 340)


def test_a_killed_pod_answers_nobody_until_its_kubelet_says_so():
    key = Key("default", "web-1")
    seen = write(101, "pods", pod("web-1", "worker-1", ready=False), "system:node:worker-1")
    cost = measure(span("kill", f"pod/{key}", seen))
    assert cost.noticed == Detection(101, "the kubelet of worker-1", "detected that the Pod's containers had exited")
    assert [tuple(piece.share) for piece in cost.strips[0].pieces] == [(2, 3), (3, 3)]


def test_a_standby_is_named_as_the_picture_names_it() -> None:
    def held(time: float, by: str) -> Write:
        lease = {"metadata": {"name": "kube-scheduler", "namespace": "kube-system"}, "spec": {"holderIdentity": by}}
        return write(time, "leases.coordination.k8s.io", lease)

    cost = measure(span("kill", "scheduler", held(100, "control-plane_7f"), held(116, "control-plane-2_c3")))
    assert cost.noticed == Detection(116, "scheduler-2", "took over the Lease kube-scheduler")
