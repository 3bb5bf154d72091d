"""The etcd members of one cluster, and the entry point for transactions on them."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from core.kubernetes.etcd.key_index import KeyIndex
from core.kubernetes.etcd.member_store import MemberStore
from core.kubernetes.etcd.transaction import Transaction
from core.models import Cluster
from core.models.store import store


def unwatched(cluster: Cluster) -> bool:
    """Report that no dashboard is open for the cluster. This is the default `watched` callback of a `Group`."""
    return False


class Group:
    """The Raft group of one cluster. It opens transactions, and caches the members and the key index between them.

    now       returns the cluster's virtual time
    watched   returns whether a dashboard is open, so that messages and commits are journaled
    """

    def __init__(
        self, cluster_id: int, now: Callable[[Cluster], float], watched: Callable[[Cluster], bool] = unwatched
    ) -> None:
        self.cluster_id = cluster_id
        self._now = now
        self._watched = watched
        self._member_store: MemberStore | None = None  # None during a transaction, so a rollback discards it
        self._index = KeyIndex()

    @contextmanager
    def transaction(self) -> Iterator[Transaction]:
        """Lock the cluster and yield a transaction, which an exception rolls back. Raises Cluster.DoesNotExist."""
        can_cache = not store.is_nested
        index = self._index if can_cache and store.in_slice else None
        try:
            with store.transaction(self.cluster_id) as cluster:
                member_store, self._member_store = self._member_store or MemberStore(self.cluster_id), None
                transaction = Transaction(
                    cluster, self._now(cluster), member_store, watched=self._watched(cluster), index=index
                )
                yield transaction
                transaction.save()
                if can_cache:
                    member_store.mark_current(cluster)
                self._member_store = member_store
        except BaseException:
            self.clear_caches()
            raise

    def clear_caches(self) -> None:
        """Make the next transaction read the members and the keys from the database."""
        self._member_store = None
        self._index = KeyIndex()
