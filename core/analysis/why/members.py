"""Members of etcd that do not count now: they do not run, or reach too few of the others."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from core.analysis.why.answer import Clause, fails
from core.analysis.why.availability import panel_of
from core.analysis.why.last_fault import last_action, last_fault
from core.analysis.why.static_pods import causes, node_holding
from core.analysis.why.view import View
from core.journal.terms import term
from core.lib.impairments import ETCD, IMPAIRMENTS
from core.lib.language import tr, translate_noted, trc, trn
from core.models import DELAY, JITTER, LOSS, SLOW_DISK, State


def impairments(
    view: View, *, among: Collection[str] = (), kinds: Collection[str] = (DELAY, JITTER, LOSS, SLOW_DISK)
) -> Iterator[Clause]:
    """Yield a clause for each active fault of these `kinds` on the members `among` (default: all) or their links."""
    ends = {ETCD, "", *(among or (row["name"] for row in view.status["etcd"]["members"]))}
    for fault in view.status["faults"]:
        if fault["kind"] in kinds and {fault["target"], fault["peer"]} <= ends:
            kind = IMPAIRMENTS[fault["kind"]]
            place, what = kind.place(fault["target"], fault["peer"]), kind.describe(fault["amount"])
            text = tr("A fault affects {place}: {what}", place=translate_noted(place), what=translate_noted(what))
            address = f"{ETCD}/" if fault["target"] == ETCD else panel_of(fault["target"])
            yield fails(text, address, trc("a proof", "its faults"))


def absent(view: View, row: Mapping[str, Any]) -> Iterator[Clause]:
    """What is wrong with one member, as the status has it, and whose doing that is; nothing when it counts."""
    name, address = row["name"], panel_of(row["name"])
    is_static = row["state"] == State.STOPPED and node_holding(view, name)
    if row["state"] != State.RUNNING:
        text = tr("{member} is {state}", member=name, state=term(row["state"]))
        action = None if is_static else last_action(view, name)
        is_implied = action is not None and action.event.verb in ("kill", "pause")
        yield fails(text, address, trc("a proof", "its process"))._replace(is_implied=is_implied)
    elif len(row["hears"]) < view.status["etcd"]["needed"]:
        others = len([peer for peer in row["hears"] if peer != name])
        if others:
            text = trn(
                "{member} can reach only {count} other member",
                "{member} can reach only {count} other members",
                others,
                member=name,
            )
        else:
            text = tr("{member} cannot reach any other member", member=name)
        yield fails(text, address, trc("a proof", "its peers"))
    else:
        return
    yield from causes(view, name) if is_static else last_fault(view, name)
