"""One wish to break, heal, add or remove something, and how it is refused."""

from dataclasses import dataclass

from core.journal.events import ComponentChanged
from core.kubernetes.etcd import Transaction
from core.kubernetes.etcd.members import Member
from core.models import Cluster


class NothingToDo(ValueError):
    """The target is already so (killing what is dead), or it cannot be; nothing changed. The message says it."""


@dataclass(frozen=True, slots=True)
class Act:
    """A request to inject or heal a fault, and the transaction in which it runs.

    is_hidden   an exercise withholds its journal events from students
    is_brief    its message names only the action, and not the state that the cluster is in afterward
    """

    transaction: Transaction
    verb: str
    target: str
    peer: str
    by: str = ""
    is_hidden: bool = False
    is_brief: bool = False

    @property
    def cluster(self) -> Cluster:
        """The cluster's row, which the transaction has locked."""
        return self.transaction.cluster

    @property
    def now(self) -> float:
        """The cluster's virtual time."""
        return self.transaction.now

    @property
    def member(self) -> Member:
        """The etcd member that is meant, where the target is one."""
        member = self.transaction.member(self.target)
        assert member is not None
        return member

    def record_state(self, state: str) -> None:
        """Journal the new state of the target."""
        self.transaction.record(ComponentChanged(self.target, state, self.is_hidden or None))

    def refuse(self, text: str) -> NothingToDo:
        """The exception to raise, with target and peer put into `text`."""
        return NothingToDo(text.format(target=self.target, peer=self.peer))
