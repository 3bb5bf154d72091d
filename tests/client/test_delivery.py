"""Who was told: all who heard of a change, and nobody else."""

from core.journal.events import WatchDelivered
from core.kubernetes.client.delivery import NAMED_MAX, Delivery
from core.lib.kube.objects import Key
from tests.client.script import Happened, pod


def happened(revision: int) -> Happened:
    return Happened("MODIFIED", Key("default", "a"), pod("a", "n1", revision), revision=revision)


def test_each_change_names_all_who_heard_of_it() -> None:
    delivery = Delivery(deaf={"kubelet/n2"})
    delivery.note(("scheduler",), happened(5))
    delivery.note(("kubelet/n1", "kubelet/n2"), happened(5))
    delivery.note(("scheduler", "controller-manager"), happened(6))
    assert list(delivery.told()) == [
        WatchDelivered(5, "pods", ("kubelet/n1", "scheduler")),
        WatchDelivered(6, "pods", ("controller-manager", "scheduler")),
    ]


def test_changes_for_the_same_watchers_are_told_as_one_up_to_the_newest() -> None:
    delivery = Delivery()
    for revision in (5, 6, 7):
        delivery.note(("scheduler", "controller-manager"), happened(revision))
    assert list(delivery.told()) == [WatchDelivered(7, "pods", ("controller-manager", "scheduler"), also=(5, 6))]


def test_nobody_told_is_nothing_to_tell() -> None:
    delivery = Delivery(deaf={"scheduler"})
    delivery.note(("scheduler",), happened(5))
    assert not delivery
    assert not list(delivery.told())


def test_very_many_on_nodes_are_told_as_a_number() -> None:
    delivery = Delivery()
    delivery.note(("scheduler", *(f"kube-proxy/n{i}" for i in range(NAMED_MAX + 1))), happened(5))
    assert list(delivery.told()) == [WatchDelivered(5, "pods", ("scheduler",), on_nodes=NAMED_MAX + 1)]
