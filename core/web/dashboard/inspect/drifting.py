"""A component whose watch lost an event: what it believes, beside what is true, and when it will know."""

from dataclasses import dataclass
from itertools import islice

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import EventLost
from core.lib.kube.objects import Obj
from core.models import DRIFT, DROP
from core.terminal.kubectl.field_diff import Difference, differences
from core.web.dashboard.inspect.veil import veiled

SHOWN = 8  # fields


@dataclass(frozen=True, slots=True)
class Drift:
    """
    is_lost   whether an event was lost already; until then the next one will be
    subject   the object whose change was missed: resource and key
    fields    what the component has of it, and what is stored; nothing when there is no such object on either side
    """

    is_lost: bool
    subject: str = ""
    fields: tuple[Difference, ...] = ()


def drift_of(view: ClusterView, target: str) -> Drift | None:
    """What `target` missed or is to miss, as long as it does not know better."""
    kinds = {row["kind"] for row in view.status["faults"] if row["target"] == target}
    lost = view.journal(EventLost, most=1, target=target) if DRIFT in kinds else []
    if not lost:
        return Drift(is_lost=False) if DROP in kinds else None
    event = lost[0].event
    namespace, _, name = event.key.rpartition("/")
    believed, true = version(view, event.known), view.objects.get(event.resource, namespace, name)
    fields = differences(believed and veiled(view.served(believed)), true and veiled(view.served(true)))
    return Drift(True, f"{event.resource} {event.key}", tuple(islice(fields, SHOWN)))


def version(view: ClusterView, revision: int) -> Obj | None:
    """An object as it was written at a revision; None for none, and for what is forgotten."""
    written = view.watching().written(revision) if revision else None
    found: Obj | None = orjson.loads(written[-1]) if written and written[-1] else None
    return found
