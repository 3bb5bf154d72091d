"""The `drop` fault: a component's watch loses an event, and its cache becomes stale.

The components of a process share one informer cache. A component that is to miss an event gets its own informers, and
returns to the shared ones when its cache is correct again. The fault's row changes from `drop` to `drift` when the
event is lost, and is healed with the cache. A new driver relists, which also heals it.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from core.journal.events import CacheRepaired, EventLost
from core.kubernetes.client import Delivery, Informers
from core.kubernetes.client.lossy import LossyInformers
from core.kubernetes.etcd import Transaction
from core.lib.kube.objects import revision_of
from core.models import DRIFT, DROP, LAPSES, RELIST, Fault
from core.simulator.engine.components import Unit
from core.simulator.engine.notes import Notes

HEALED = ""


@dataclass(slots=True)
class DroppedEvent:
    """A component with informers of its own, as long as its process lives: `starts` says which it is. `fault` is the number
    of its row, `kind` what that says."""

    fault: int
    kind: str
    target: str
    starts: int
    informers: LossyInformers


class DroppedEvents:
    """Those of one host, whose other components use the `shared` informers."""

    def __init__(self, cluster_id: int, shared: Informers, notes: Notes) -> None:
        self.cluster_id = cluster_id
        self.shared = shared
        self.notes = notes
        self._lapses: dict[str, DroppedEvent] = {}
        self._turned: dict[int, str] = {}  # number of a row → what it is to say

    def __bool__(self) -> bool:
        """Whether something waits to be saved."""
        return bool(self._turned)

    def informers_of(self, target: str) -> Informers:
        """Those that a component is to use."""
        lapse = self._lapses.get(target)
        return lapse.informers if lapse else self.shared

    def follow(self, units: Mapping[str, Unit]) -> Iterator[str]:
        """Do as the table of faults says. Answers each component that has other informers from now on."""
        faults = Fault.active(self.cluster_id, *LAPSES)
        rows = {row.target: row for row in faults if row.target in units}
        for target, known in list(self._lapses.items()):
            if target not in rows or units[target].starts != known.starts:
                del self._lapses[target]
                yield target
        for target, row in rows.items():
            lapse = self._lapses.get(target)
            if row.kind == DROP and lapse is None:
                lossy = LossyInformers(self.shared, row.peer)
                self._lapses[target] = DroppedEvent(row.pk, DROP, target, units[target].starts, lossy)
                yield target
            elif row.kind == RELIST:
                self.informers_of(target).relist()
                self._turned[row.pk] = HEALED
            elif row.kind == DRIFT and lapse is None:
                self._turned[row.pk] = HEALED
        self._look()

    def catch_up(self, delivery: Delivery | None) -> None:
        """As `Informers.catch_up`, for each."""
        for lapse in self._lapses.values():
            lapse.informers.catch_up(delivery)
        self._look()

    def relist(self) -> int:
        """As `Informers.relist`, for all."""
        found = sum(lapse.informers.relist() for lapse in self._lapses.values())
        self._look()
        return found

    def save(self, transaction: Transaction) -> None:
        """Write what has turned, inside a transaction. What is healed changes who uses which informers."""
        for pk, kind in self._turned.items():
            Fault.objects.filter(pk=pk).update(**({"healed": transaction.now} if kind == HEALED else {"kind": kind}))
        if HEALED in self._turned.values():
            transaction.cluster.increment_topology()
        self._turned.clear()

    def _look(self) -> None:
        """Tell of what was lost, and of what was mended."""
        for lapse in self._lapses.values():
            lost, mended = lapse.informers.lost, lapse.informers.mended
            if lost is not None and lapse.kind == DROP:
                copy = lapse.informers(lost.resource).get(*lost.key)
                known = revision_of(copy) if copy else 0
                self.notes.record(EventLost(lapse.target, lost.resource, str(lost.key), lost.revision, known))
                lapse.kind = self._turned[lapse.fault] = DRIFT
            if lost is not None and mended and lapse.kind == DRIFT:
                self.notes.record(CacheRepaired(lapse.target, lost.resource, str(lost.key), mended))
                lapse.kind = self._turned[lapse.fault] = HEALED
