"""The description of one reconciliation, as the dashboard, the text view and recordings show it."""

from dataclasses import dataclass, replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.actors import is_person
from core.lib.kube.resources import REGISTRY
from core.lib.language import tr, trn
from core.models import Revision
from core.web.dashboard.inspect.follow.facts import COLUMNS, change
from core.web.dashboard.inspect.follow.words import CLIENT, Author, component, writer
from core.web.dashboard.reconciliations import words
from core.web.dashboard.reconciliations.facts import Reconciliation, has_started_since
from core.web.dashboard.reconciliations.stored import Tree, subject_of, tree_of
from core.web.dashboard.reconciliations.words import Part
from core.web.dashboard.reconciliations.writes import Write, writes_of

KINDS = {row.kind.lower(): row.kind for row in REGISTRY.values()}
"""A controller that is named after a kind gets the kind's spelling, such as `ReplicaSet controller`."""


@dataclass(frozen=True, slots=True)
class Message:
    """A message through the API server. `kind` is `watch`, `write` or `stored`."""

    kind: str
    text: str


@dataclass(frozen=True, slots=True)
class Description:
    """Who acted, and the three parts of the caption. A part is None if it was not recorded, or does not apply.

    place       where the actor stands on the diagram (`static/js/places.js`)
    actors      the panels of the components that acted
    written     the panels of the objects that it wrote
    revisions   the revisions that it wrote
    """

    title: str
    place: str
    actors: tuple[str, ...]
    woken_by: Part | None
    compared: Part | None
    wrote: Part
    messages: tuple[Message, ...]
    stored: Tree
    written: tuple[str, ...]
    revisions: tuple[int, ...]


def describe(view: ClusterView, one: Reconciliation) -> Description:
    """Describe a reconciliation. The objects of `view` must be those right after it."""
    one = _disclosed(view, one)
    who = component(one.work.target, one.work.loop) if one.work else writer(one.actor)
    writes, cause = writes_of(view, one.changes), _cause(view, one)
    if cause and not one.is_requeued and has_started_since(view, one, cause.change.time):
        one = replace(one, is_listed=True)
    others = (component(target, "").room for target in one.others)
    is_loop = one.work is not None or not (is_person(one.actor) or who.place in (CLIENT, "apiserver"))
    return Description(
        title=_title(who, len(one.others)),
        place=who.place,
        actors=tuple(filter(None, (who.room, *others))),
        woken_by=words.woken_by(one, cause) if is_loop else None,
        compared=words.compared(one),
        wrote=words.wrote(one, writes),
        messages=_messages(one, who, cause, writes),
        stored=tree_of(view, writes, cause),
        written=tuple(subject_of(each.change.resource, each.change.name) for each in writes),
        revisions=tuple(each.revision for each in one.changes),
    )


def _disclosed(view: ClusterView, one: Reconciliation) -> Reconciliation:
    """Remove what an exercise hides, and the text that a read-only visitor may not read."""
    work, decision = one.work, one.decision
    if work and work.target in view.hidden:
        return replace(one, work=replace(work, found=(), note="", retry_after=None), decision=None, calls=())
    if rule := view.secret_filter:
        return replace(one, work=work and rule.journal_event(work), decision=decision and rule.journal_event(decision))
    return one


def _cause(view: ClusterView, one: Reconciliation) -> Write | None:
    row = Revision.objects.filter(cluster=view.cluster, revision=one.cause).values_list(*COLUMNS).first()
    return writes_of(view, [change(row)])[0] if row else None


def _title(who: Author, others: int) -> str:
    if who.place == CLIENT:
        return tr("The client {user}", user=who.title) if who.title else words.capitalized(who.name)
    loop = who.title.removesuffix(" controller")
    name = who.name.replace(loop, KINDS.get(loop.replace("-", ""), loop), 1) if loop != who.title else who.name
    name = name if name.startswith("kube-") else words.capitalized(name)
    if not others:
        return name
    return trn(
        "{component}, and on {count} more node", "{component}, and on {count} more nodes", others, component=name
    )


def _messages(one: Reconciliation, who: Author, cause: Write | None, writes: list[Write]) -> tuple[Message, ...]:
    is_outside = who.place != "apiserver"
    messages = []
    if one.is_listed:
        messages.append(Message("watch", tr("list after its start")))
    elif cause and is_outside and words.is_woken_by_watch(one, cause):
        messages.append(Message("watch", words.watch_label(one, cause)))
    if writes and is_outside:
        messages.append(Message("write", words.write_label(writes)))
    elif one.work and one.work.writes and not writes:
        messages.append(Message("write", tr("write, not stored")))
    if writes:
        messages.append(Message("stored", tr("stored")))
    return tuple(messages)
