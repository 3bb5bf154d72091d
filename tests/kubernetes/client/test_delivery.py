"""Who was told: all who heard of a change, and nobody else."""

import pytest

from core.journal.events import WatchDelivered
from core.kubernetes.client.delivery import NAMED_MAX, Delivery
from core.lib.kube.objects import Key
from tests.support.kubernetes.client.script import Happened, pod

pytestmark = pytest.mark.quick


def happened(revision: int) -> Happened:
    return Happened("MODIFIED", Key("default", "a"), pod("a", "n1", revision), revision=revision)


def test_each_change_names_all_who_heard_of_it() -> None:
    delivery = Delivery(unreachable={"kubelet/n2"})
    delivery.record(("scheduler",), happened(5))
    delivery.record(("kubelet/n1", "kubelet/n2"), happened(5))
    delivery.record(("scheduler", "controller-manager"), happened(6))
    assert list(delivery.journal_events()) == [
        WatchDelivered(5, "pods", ("kubelet/n1", "scheduler")),
        WatchDelivered(6, "pods", ("controller-manager", "scheduler")),
    ]


def test_changes_for_the_same_watchers_are_told_as_one_up_to_the_newest() -> None:
    delivery = Delivery()
    for revision in (5, 6, 7):
        delivery.record(("scheduler", "controller-manager"), happened(revision))
    assert list(delivery.journal_events()) == [
        WatchDelivered(7, "pods", ("controller-manager", "scheduler"), also=(5, 6))
    ]


def test_nobody_told_is_nothing_to_tell() -> None:
    delivery = Delivery(unreachable={"scheduler"})
    delivery.record(("scheduler",), happened(5))
    assert not delivery
    assert not list(delivery.journal_events())


def test_very_many_on_nodes_are_told_as_a_number() -> None:
    delivery = Delivery()
    delivery.record(("scheduler", *(f"kube-proxy/n{i}" for i in range(NAMED_MAX + 1))), happened(5))
    assert list(delivery.journal_events()) == [WatchDelivered(5, "pods", ("scheduler",), on_nodes=NAMED_MAX + 1)]
