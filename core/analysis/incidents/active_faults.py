"""The faults that the health menu lists, each with the action that ends it."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from core.analysis.incidents.starting_components import component_deadline
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.effects import undo_of
from core.journal.events import Effect
from core.journal.terms import term
from core.lib.impairments import IMPAIRMENTS
from core.lib.impairments.impairment import owner_of
from core.lib.language import marked, tr
from core.models import DISABLED, DRIFT, DROP, PARTITION, SHORTAGE, State

SYMPTOMS = {
    PARTITION: marked("partitioned from {peer}"),
    DROP: marked("will miss a watch event"),
    DRIFT: marked("missed a watch event; its cache is stale"),
    DISABLED: marked("turned off"),
    "nospace": marked("NOSPACE alarm"),
    "no-prevote": marked("PreVote disabled"),
    "fail-create": marked("out of capacity"),
    "fail-join": marked("new machines cannot join"),
}
SHORTAGES = {"memory": marked("low on memory"), "disk": marked("low on disk space"), "pids": marked("low on PIDs")}


class ActiveFault(NamedTuple):
    """The fault verb `verb`, with `target` and the argument `peer`, ends the fault."""

    symptom: str
    verb: str
    target: str
    peer: str


def active_faults(view: ClusterView) -> Iterator[ActiveFault]:
    """Yield what is stopped or paused, and then the other faults. A stopped machine stands for what ran on it."""
    off = {part.node for part in view.parts.values() if part.kind == "node" and part.state == State.STOPPED}
    for row in (*view.status["etcd"]["members"], *view.status["components"]):
        machine = row["node"] if row.get("kind") == "kube-proxy" else row.get("machine")
        if row["state"] == State.RUNNING or view.is_taken_over(row["name"]):
            continue
        if machine not in off and not _is_being_replaced(view, row["name"]):
            state = State.PAUSED if row["state"] == State.PAUSED else State.STOPPED
            yield from _with_undo(term(row["state"]), Effect(state, row["name"]))
    for row in view.status["faults"]:
        kind = DROP if row["kind"] == DRIFT else row["kind"]
        yield from _with_undo(_symptom(row), Effect(kind, row["target"], row["peer"]))


def _is_being_replaced(view: ClusterView, target: str) -> bool:
    part = view.parts.get(target)
    return part is not None and part.state == State.STOPPED and component_deadline(view, part) > view.now


def _with_undo(symptom: str, effect: Effect) -> Iterator[ActiveFault]:
    if symptom and (action := undo_of(effect)):
        yield ActiveFault(symptom, *action)


def _symptom(row: Mapping[str, Any]) -> str:
    kind, peer = row["kind"], row["peer"]
    if kind in IMPAIRMENTS:
        link = peer and f"{'→' if kind == 'one-way' else '↔'} {peer}"
        if owner_of(row["target"], peer):
            link = f"({peer})"
        return " ".join(filter(None, (tr(IMPAIRMENTS[kind].state), row.get("value"), link)))
    text = SHORTAGES.get(peer) if kind == SHORTAGE else SYMPTOMS.get(kind)
    return tr(text, peer=peer) if text else ""
