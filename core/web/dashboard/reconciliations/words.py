"""The caption of a reconciliation, and the labels of its messages."""

from collections.abc import Sequence
from dataclasses import dataclass

from core.journal.events import Compared, Decided
from core.lib.kube.grouping import group_by
from core.lib.kube.requests import NODE
from core.lib.language import marked, tr, translate_noted
from core.web.dashboard.inspect.controller.words import note
from core.web.dashboard.inspect.follow.words import decided, short
from core.web.dashboard.reconciliations.facts import Reconciliation
from core.web.dashboard.reconciliations.writes import Action, Write
from core.web.dashboard.templatetags.formatting import lasting

PROMPT = 2.0  # virtual seconds; without a record, a later write may have been woken by a timer
FIELDS_MAX = 4  # of the first write
OTHER_FIELDS_MAX = 1  # of the cause, and of each further write
GROUPS_MAX = 3

WROTE = {
    Action.CREATED: marked("Created {objects}"),
    Action.DELETED: marked("Deleted {objects}"),
    Action.MARKED: marked("Marked {objects} for deletion"),
    Action.FINALIZED: marked("Removed the last finalizer of {objects}, which completed the deletion"),
    Action.BOUND: marked("Bound {objects} to {node}"),
    Action.STATUS: marked("The status of {objects}"),
    Action.CHANGED: marked("Changed {objects}"),
}
REQUESTS = {
    Action.CREATED: marked("create {objects}"),
    Action.DELETED: marked("delete {objects}"),
    Action.MARKED: marked("delete {objects}"),
    Action.FINALIZED: marked("update {objects}"),
    Action.BOUND: marked("bind {objects}"),
    Action.STATUS: marked("update status"),
    Action.CHANGED: marked("update {objects}"),
}
CAUSES = {
    Action.CREATED: marked("{object} was added"),
    Action.DELETED: marked("{object} was deleted"),
    Action.MARKED: marked("{object} was marked for deletion"),
    Action.FINALIZED: marked("{object} was deleted"),
    Action.BOUND: marked("{object} was bound to {node}"),
    Action.STATUS: marked("The status of {object} changed"),
    Action.CHANGED: marked("{object} was changed"),
}
ADDED, DELETED = marked("watch: {kind} added"), marked("watch: {kind} deleted")
MODIFIED = marked("watch: {kind} modified")
WATCH_EVENTS = {Action.CREATED: ADDED, Action.DELETED: DELETED, Action.FINALIZED: DELETED}


@dataclass(frozen=True, slots=True)
class Part:
    """One of the three parts of the caption."""

    text: str
    detail: str = ""


def is_woken_by_watch(one: Reconciliation, cause: Write | None) -> bool:
    """Return whether the records show that a watch event for `cause` started the reconciliation."""
    if cause is None or one.is_requeued or one.is_listed:
        return False
    return one.work is not None or one.time - cause.change.time <= PROMPT


def woken_by(one: Reconciliation, cause: Write | None) -> Part | None:
    """Return what woke the loop, or None if its cause is no longer stored."""
    if not one.cause:
        return Part(tr("A timer, or a check of its own"), tr("No change to an object was recorded as its cause."))
    if cause is None:
        return None
    event = tr(CAUSES[cause.action], object=_name(cause), node=cause.node)
    if is_woken_by_watch(one, cause):
        omits_fields = cause.action is Action.MARKED  # its first field is only a long timestamp
        return Part(event, "" if omits_fields else _fields(cause, OTHER_FIELDS_MAX))
    if one.is_listed:
        return Part(tr("Its start: it listed all objects"), tr("Earlier: {event}", event=event))
    if one.is_requeued:
        timer = tr("A timer, or the container runtime") if one.actor.startswith(NODE) else tr("A timer")
        return Part(timer, tr("Earlier: {event}", event=event))
    return Part(event, tr("That was {span} earlier.", span=lasting(one.time - cause.change.time)))


def compared(one: Reconciliation) -> Part | None:
    """Return the counts or the scheduler's decision, or None if neither was recorded."""
    if one.decision is not None:
        return _decision(one.decision)
    if one.work is None or not one.work.found:
        return None
    first, *rest = map(_count, sorted(one.work.found, key=lambda each: each.observed == each.desired))
    return Part(first, " · ".join(rest))


def _count(found: Compared) -> str:
    what = capitalized(translate_noted(found.what))
    return tr("{what}: wants {desired}, has {observed}", what=what, desired=found.desired, observed=found.observed)


def _decision(decision: Decided) -> Part:
    scores = ", ".join(f"{node.name} {node.total:g}" for node in decision.nodes[:3] if node.total is not None)
    detail = tr("Scores: {scores}", scores=scores) if scores else decision.message
    return Part(capitalized(decided(decision)), detail)


def wrote(one: Reconciliation, writes: Sequence[Write]) -> Part:
    """Return what the reconciliation wrote. Its first write is the headline."""
    remarks = _remarks(one, has_writes=bool(writes))
    if not writes:
        return Part(tr("No object"), " · ".join(remarks))
    first, *others = _groups(writes)
    details = [_fields(first[0]) if len(first) == 1 or first[0].action is Action.CREATED else ""]
    for group in others[: GROUPS_MAX - 1]:
        fields = _fields(group[0], OTHER_FIELDS_MAX) if len(group) == 1 else ""
        details.append(f"{_headline(group)} ({fields})" if fields else _headline(group))
    if others[GROUPS_MAX - 1 :]:
        details.append("…")
    return Part(_headline(first), " · ".join(filter(None, (*details, *remarks))))


def _remarks(one: Reconciliation, *, has_writes: bool) -> list[str]:
    remarks = []
    if one.work and one.work.retry_after is not None:
        remarks.append(capitalized(tr("failed: {note}", note=note(one.work.note))))
    elif one.work and one.work.note and not has_writes:
        remarks.append(capitalized(note(one.work.note)))
    if one.calls:
        remarks.append(
            tr("Called containerd: {calls}", calls=", ".join(dict.fromkeys(each.call for each in one.calls)))
        )
    return remarks


def watch_label(one: Reconciliation, cause: Write) -> str:
    """Return the label of the watch event. A kubelet watches only its node's Pods, so a binding adds one."""
    is_new_on_node = cause.action is Action.BOUND and one.actor == NODE + cause.node
    return tr(ADDED if is_new_on_node else WATCH_EVENTS.get(cause.action, MODIFIED), kind=cause.kind)


def write_label(writes: Sequence[Write]) -> str:
    """Return the label of the requests, such as `create 2 Pods`."""
    first, *others = _groups(writes)
    label = tr(REQUESTS[first[0].action], objects=_counted(first) if first[1:] else first[0].kind)
    return f"{label}, …" if others else label


def capitalized(text: str) -> str:
    """Return the text with an uppercase first letter."""
    return text[:1].upper() + text[1:]


def _groups(writes: Sequence[Write]) -> list[list[Write]]:
    return list(group_by(writes, lambda each: (each.action, each.change.resource, each.node)).values())


def _headline(group: Sequence[Write]) -> str:
    objects = _counted(group) if group[1:] else _name(group[0])
    return tr(WROTE[group[0].action], objects=objects, node=group[0].node)


def _counted(group: Sequence[Write]) -> str:
    kind, plural = group[0].kind, group[0].change.resource.partition(".")[0]
    return f"{len(group)} {kind}s" if plural == f"{kind.lower()}s" else f"{len(group)} × {kind}"


def _name(write: Write) -> str:
    return f"{write.kind} {short(write.change.name)}"


def _fields(write: Write, most: int = FIELDS_MAX) -> str:
    if write.action is Action.CREATED:
        return write.fact
    texts = [each.text for each in write.fields]
    return ", ".join([*texts[:most], "…"] if texts[most:] else texts)
