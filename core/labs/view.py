"""What expressions see of a run: the cluster as it is, and all that happened since a step began.

Only what an expression names is read: a check is asked after every change, and a journal can be long.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

import orjson

from core.dashboard.feed.reading import name_of
from core.dashboard.inspect.moment import Moment
from core.dashboard.inspect.packet.facts import read as send
from core.journal.reading import after
from core.kube.resources import CHATTER
from core.labs.expressions import RESOURCES, Expression
from core.models import Revision
from core.network.topology import Verdict

CONNECTIONS = 10
HISTORY_MAX = 2000  # changes since the step began; CEL looks at ten thousand things at most
WROTE = {None: "deleted", 1: "created"}  # by the version that a write made


@dataclass(frozen=True, slots=True)
class Mark:
    """Where something began: in virtual seconds, at a revision, after an entry of the journal."""

    time: float
    revision: int
    seq: int


@dataclass(frozen=True, slots=True)
class View:
    """A run, seen from the beginning of a step. `answers` are those to the questions before. `sent`: who answered ten
    packets, by their two ends; of the past that is not kept, so it is told by who was there. `known`: what was read for
    one clause, and serves the next."""

    moment: Moment
    since: Mark
    answers: Mapping[str, Any] = field(default_factory=dict)
    sent: dict[str, list[str]] = field(default_factory=dict)
    known: dict[str, Any] = field(default_factory=dict)

    def ask(self, expression: Expression) -> Any:
        """What the expression comes to. Raises NotYet, BadExpression."""
        return expression.of({name: self._read(name, expression) for name in expression.names}, self._connect)

    def _read(self, name: str, expression: Expression) -> Any:
        if name == "objects":  # of which each expression wants others
            return _objects(self, expression)
        if name not in self.known:
            self.known[name] = READ[name](self, expression)
        return self.known[name]

    def _connect(self, sender: str, receiver: str) -> list[str]:
        """Who answers ten connections, one after the other."""
        ends = f"{sender} {receiver}"
        if ends not in self.sent and not self.moment.is_past:
            self.sent[ends] = self._send(sender, receiver)
        return self.sent.get(ends, [])

    def _send(self, sender: str, receiver: str) -> list[str]:
        walks = (send(self.moment, sender, receiver, "", str(number)).walk for number in range(1, CONNECTIONS + 1))
        return [walk.receiver if walk.verdict == Verdict.ANSWERED else "" for walk in walks]

    def clock(self, time: float) -> float:
        """A virtual time as the page's clock shows it."""
        return time - self.moment.cluster.started


def mark(moment: Moment) -> Mark:
    """Here."""
    return Mark(moment.now, moment.cluster.revision, moment.cluster.journal_seq)


def _objects(view: View, expression: Expression) -> dict[str, Any]:
    return {name: view.moment.objects.all(RESOURCES[name]) for name in expression.resources}


def _history(view: View, expression: Expression) -> list[dict[str, Any]]:
    later = Revision.objects.filter(cluster=view.moment.cluster, revision__gt=view.since.revision)
    if view.moment.is_past:
        later = later.filter(revision__lte=view.moment.cluster.revision)
    rows = list(later.exclude(resource__in=CHATTER).order_by("revision")[:HISTORY_MAX])
    gone = {row.prev_revision for row in rows if row.value is None}
    last = dict(
        Revision.objects.filter(cluster=view.moment.cluster, revision__in=gone).values_list("revision", "value")
    )
    return [
        {
            "at": view.clock(row.time),
            "resource": row.resource,
            **_named(row),
            "did": WROTE.get(None if row.value is None else row.version, "changed"),
            "by": row.actor,
            "object": orjson.loads(row.value or last.get(row.prev_revision) or "{}"),
        }
        for row in rows
    ]


def _named(row: Revision) -> dict[str, str]:
    namespace, _, name = name_of(row.key, row.resource).rpartition("/")
    return {"namespace": namespace, "name": name}


def _journal(view: View, expression: Expression) -> list[dict[str, Any]]:
    entries = after(view.moment.cluster.pk, view.since.seq)
    if view.moment.is_past:
        entries = [entry for entry in entries if entry.seq <= view.moment.cluster.journal_seq]
    return [{**entry.event.to_wire(), "kind": entry.event.kind, "at": view.clock(entry.time)} for entry in entries]


def _parts(view: View, expression: Expression) -> dict[str, str]:
    members = {member["name"]: member["state"] for member in view.moment.status["etcd"]["members"]}
    return members | {part.target: part.state for part in view.moment.parts.values()}


def _roles(view: View, expression: Expression) -> dict[str, str]:
    return {member["name"]: member["role"] or "" for member in view.moment.status["etcd"]["members"]}


READ: dict[str, Callable[[View, Expression], Any]] = {
    "now": lambda view, _: view.clock(view.moment.now),
    "began": lambda view, _: view.clock(view.since.time),
    "objects": _objects,
    "history": _history,
    "journal": _journal,
    "parts": _parts,
    "members": lambda view, expression: list(_roles(view, expression)),
    "roles": _roles,
    "cuts": lambda view, _: [" ".join(sorted(ends)) for ends in view.moment.cuts],
    "answers": lambda view, _: dict(view.answers),
}
"""How each of `expressions.VARIABLES` is read."""
