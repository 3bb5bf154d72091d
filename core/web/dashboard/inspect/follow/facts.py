"""One write of the store's history, what it follows from, and what followed from it."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

import orjson
from django.db.models import QuerySet

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.history import ROOT, name_of
from core.journal.consequences import READ, Change, Span, consequences, tree
from core.journal.reading import since
from core.lib.kube.numbers import is_number
from core.lib.kube.objects import is_deleting
from core.lib.language import tr
from core.models import Revision
from core.web.dashboard.feed.compact import Compact, compact
from core.web.dashboard.feed.lineage import OF_NO_PERSON

LOOKED_AT = 5000  # changes after the write in which consequences are looked for
SHOWN = 200  # of those that follow from it
ENTRIES = 6000  # of the journal
LATER = 15.0  # virtual seconds after the last of them in which nodes may still do something about it
BEFORE_MAX = 12
COLUMNS = ("revision", "cause", "time", "actor", "resource", "key", "version", "index", "term")


@dataclass(frozen=True, slots=True)
class State:
    """How an object was after a change: what the picture knows of it, and whether it is to be deleted since then."""

    seen: Compact
    is_marked: bool


@dataclass(frozen=True, slots=True)
class Followed:
    """
    before   what the write follows from, the nearest first
    states   by revision
    more     changes that follow from it too and are not shown
    unseen   of those shown, how many nobody looked at: only their result is known
    """

    root: Span
    before: tuple[Change, ...] = ()
    states: Mapping[int, State] = field(default_factory=dict)
    more: int = 0
    unseen: int = 0


def read(view: ClusterView, subject: str) -> Followed:
    """`subject`: a revision, or a path below /registry/, which stands for the write behind that object. Raises
    NothingThere."""
    found = changes_from(view, subject)
    shown, root = found[:SHOWN], trace(view, found)
    return Followed(
        root=root,
        before=before(view, shown[0]),
        states=states(Revision.objects.filter(cluster=view.cluster), [one.revision for one in shown]),
        more=len(found) - len(shown),
        unseen=sum(isinstance(span.what, Change) and not span.steps for span in root.every()),
    )


def changes_from(view: ClusterView, subject: str) -> Sequence[Change]:
    """Return the write that `subject` names, and the changes that it caused. Raises NothingThere."""
    rows = Revision.objects.filter(cluster=view.cluster, revision__lte=view.cluster.revision)
    revision = int(subject) if is_number(subject) else behind(rows, subject)
    after = rows.filter(revision__gte=revision).order_by("revision").values_list(*COLUMNS)[:LOOKED_AT]
    found = consequences(revision, map(change, after))
    if not found or found[0].revision != revision:
        raise NothingThere(tr("write {subject} was not found: it was compacted or never existed", subject=subject))
    return found


def trace(view: ClusterView, changes: Sequence[Change]) -> Span:
    """Return the tree of the first `SHOWN` changes, with their journal events."""
    shown = changes[:SHOWN]
    last = shown[-1].time
    return tree(shown, since(view.cluster.pk, shown[0].time, max(last, min(view.now, last + LATER)), READ, ENTRIES))


def behind(rows: QuerySet[Revision], path: str) -> int:
    """The newest write of a person to a key; of what only components write, the first that is left."""
    of = rows.filter(key=ROOT + path).order_by("revision").values_list("revision", flat=True)
    return of.exclude(OF_NO_PERSON).last() or of.first() or 0


def change(row: tuple[int, int, float, str, str, str, int, int, int]) -> Change:
    """Of the COLUMNS of a revision."""
    revision, cause, time, actor, resource, key, version, index, term = row
    return Change(revision, cause, time, actor, resource, name_of(key, resource), version, index, term)


def before(view: ClusterView, of: Change) -> tuple[Change, ...]:
    """The chain of causes, as far as it was not compacted."""
    rows = Revision.objects.filter(cluster=view.cluster)
    chain: list[Change] = []
    cause = of.cause
    while cause and len(chain) < BEFORE_MAX:
        row = rows.filter(revision=cause).values_list(*COLUMNS).first()
        if row is None:
            break
        chain.append(change(row))
        cause = chain[-1].cause
    return tuple(chain)


def states(rows: QuerySet[Revision], revisions: Collection[int]) -> dict[int, State]:
    """Of each object that was stored. Who changes what is to be deleted already did not mark it."""
    stored = rows.filter(revision__in=revisions).values_list("revision", "resource", "value", "prev_revision")
    found = [
        (number, of, orjson.loads(value), last) for number, of, value, last in stored if number and value is not None
    ]
    replaced = [last for _, _, obj, last in found if is_deleting(obj)]
    before = rows.filter(revision__in=replaced).values_list("revision", "value")
    whole = {number for number, value in before if value is not None and not is_deleting(orjson.loads(value))}
    return {
        number: State(compact(resource, obj) or {}, is_deleting(obj) and last in whole)
        for number, resource, obj, last in found
    }
