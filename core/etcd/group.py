"""The etcd group of one cluster, as a process finds it: the door to its critical sections."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from core.etcd.lock import locked
from core.etcd.roster import Roster
from core.etcd.section import Section
from core.models import Cluster, group_commit


def unwatched(cluster: Cluster) -> bool:
    """Nobody looks: for whoever has no picture to feed."""
    return False


class Group:
    """Stateless but for the members it keeps from one section to the next.

    now       the cluster's virtual time
    watched   whether somebody looks at the cluster, so that messages and commits are journaled
    """

    def __init__(
        self, cluster_id: int, now: Callable[[Cluster], float], watched: Callable[[Cluster], bool] = unwatched
    ) -> None:
        self.cluster_id = cluster_id
        self._now = now
        self._watched = watched
        self._roster: Roster | None = None  # None during a section, so that a rollback leaves nothing behind

    @contextmanager
    def transaction(self) -> Iterator[Section]:
        """One critical section. Raises Cluster.DoesNotExist; an exception inside rolls everything back."""
        can_keep = group_commit.notify_of_rollback(self._forget_members)
        try:
            with locked(self.cluster_id) as cluster:
                roster, self._roster = self._roster or Roster(self.cluster_id), None
                section = Section(cluster, self._now(cluster), roster, watched=self._watched(cluster))
                yield section
                section.save()
                if can_keep:
                    roster.keep(cluster)
                self._roster = roster
        except BaseException:
            self._forget_members()  # the commit may have failed
            raise

    def _forget_members(self) -> None:
        self._roster = None
