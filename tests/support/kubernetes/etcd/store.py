"""An etcd cluster on the test database, with a clock that the test advances."""

from typing import Any

from core.kubernetes.etcd import Group, Op, group_status
from core.kubernetes.etcd.members import initial_members
from core.kubernetes.etcd.mvcc import Change, Outcome
from core.models import Cluster, EtcdMember
from core.simulator.faults import Done, act

START = 1_767_225_600.0


def put(key: str, text: str = "1", expected: int | None = None) -> Op:
    value = f'{{"metadata":{{"name":"{key}","uid":"u"}},"data":"{text}"}}'.encode()
    return Op(f"/registry/configmaps/{key}", value, expected, "configmaps", "", key, "u")


class Store:
    """A cluster's store as a client of it sees it: `write`, `wait`, and the faults."""

    def __init__(self, members: int = 3) -> None:
        self.now = START
        self.cluster = Cluster.objects.create(name="test", seed=7, clock_base=START, clock_anchor=START)
        EtcdMember.objects.bulk_create(initial_members(self.cluster, members))
        self.group = Group(self.cluster.pk, lambda cluster: self.now)
        self.wait(0)

    def write(self, *keys: str, expected: int | None = None) -> list[Outcome]:
        with self.group.transaction() as transaction:
            return transaction.propose([put(key, expected=expected) for key in keys])

    def wait(self, seconds: float) -> list[Change]:
        """Let time pass; what was applied meanwhile."""
        self.now += seconds
        with self.group.transaction() as transaction:
            return list(transaction.changes)

    def fault(self, verb: str, target: str, peer: str = "") -> Done:
        return act(self.cluster, verb, target, peer, now=lambda cluster: self.now)

    def status(self) -> dict[str, Any]:
        self.wait(0)
        return group_status(self.cluster.pk)

    def member(self, name: str) -> dict[str, Any]:
        return next(member for member in self.status()["members"] if member["name"] == name)

    @property
    def leader(self) -> str:
        return str(self.status()["leader"])

    @property
    def others(self) -> list[str]:
        return [member["name"] for member in self.status()["members"] if member["name"] != self.leader]
