"""The CEL variables of a lab run: the current cluster, and everything that happened since a step started.

Only the variables that an expression names are read, because goals are checked after every change and journals get long.
"""

from collections.abc import Callable, Container, Mapping
from dataclasses import dataclass, field
from functools import cache
from operator import attrgetter
from sys import maxsize
from typing import Any

import orjson
from django.db.models import QuerySet

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import name_of
from core.analysis.readmodel.packets import read as send
from core.journal.reading import after, of_kinds
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.runtime.records import Drained
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.resources import CHATTER
from core.linux.kernel.inodes import Tree
from core.linux.network.topology import WalkResult
from core.models import TAKEN_OVER, KernelTable, Revision
from core.models.prepared import prepared
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.attribution.authors import Attribution
from core.teaching.expressions.compiling import Expression, NotYet, stored_name
from core.teaching.expressions.etcd_snapshots import snapshot_keys
from core.teaching.expressions.expression_mismatch import Explanation, explain
from core.teaching.expressions.inputs import Inputs
from core.teaching.expressions.query_filters import only, passes
from core.teaching.expressions.recent_traffic import recent_traffic
from core.teaching.expressions.variables import VARIABLES

EXPLAINED = frozenset({"objects", "traffic"})  # the others can have hidden components, or answers
CONNECTIONS = 10
HISTORY_MAX = 2000  # changes since the step began
WROTE = {None: "deleted", 1: "created"}  # by the version that a write made


@dataclass(frozen=True, slots=True)
class Mark:
    """A position in a cluster's history: its virtual time, etcd revision and journal sequence number."""

    time: float
    revision: int
    seq: int


@dataclass(frozen=True, slots=True)
class CelContext:
    """What expressions can read about a run.

    since         where the step started
    answers       the student's answers, by question name
    sent          the results of `connect`, by sender and receiver; they are stored, because the history does not have them
    teacher       the instructor's actions, whose effects are left out
    is_invariant  whether the expression is a `never` goal
    draw          which fault of a diagnose step this is, from 0
    inputs        collects what the expressions read
    checked       what the last check found for each command goal, as in `Record.reasons`; None if it passed the step
    is_passed     whether the record has a pass, which stands for the files and references that the history lacks
    home_files    reads the student's home directory
    old_files     the modification times of the files from before the run, by path
    namespace     limits `objects` and `history` for an expression that names no namespace
    passed_steps  the ids of the steps that the student has passed
    """

    view: ClusterView
    since: Mark
    answers: Mapping[str, Any] = field(default_factory=dict)
    sent: dict[str, list[str]] = field(default_factory=dict)
    teacher: Attribution = field(default_factory=Attribution)
    is_invariant: bool = False
    draw: int = 0
    inputs: Inputs = field(default_factory=Inputs)
    checked: Mapping[str, list[Any]] | None = field(default_factory=dict)
    is_passed: bool = False
    home_files: Callable[[], Tree] = dict
    old_files: Mapping[str, float] = field(default_factory=dict)
    namespace: str = ""
    passed_steps: Container[str] = ()

    def ask(self, expression: Expression) -> Any:
        """Evaluate an expression. Raises NotYet or BadExpression."""
        self.inputs.add(expression)
        values = {name: VARIABLES[name].read(self, expression) for name in expression.names}
        cluster = self.view.cluster
        return expression.of(values, self._connect, run=(cluster.pk, cluster.created_at, self.since))

    def holds(self, condition: Expression) -> bool:
        """Return whether a condition is true. One that reads a missing value is not. Raises BadExpression."""
        try:
            return self.ask(condition) is True
        except NotYet:
            return False

    def explain(self, expression: Expression) -> Explanation | None:
        """Return why an expression that was just asked is not true, if it reads only what a learner can look up."""
        if not expression.names <= EXPLAINED or "secrets" in expression.resources:
            return None
        values = {name: VARIABLES[name].read(self, expression) for name in expression.names}
        return explain(expression.program.tree, values, lambda *ends: self.sent.get(" ".join(ends), []))

    def list_objects(self, resource: str) -> list[dict[str, Any]]:
        """Return the objects of a resource, which becomes an input of the step."""
        self.inputs.resources.add(resource)
        return self.teacher.objects(self.view, resource)

    def objects_at_start(self) -> Callable[[str], list[dict[str, Any]]]:
        """Return a function that lists the objects of a resource as they were when the step started."""
        past = cache(lambda: RetainedObjects(server_of(self.view.cluster.pk).cache, self.since.revision))
        return lambda resource: past().all(resource)

    def _connect(self, sender: str, receiver: str) -> list[str]:
        """Return the receiver of each of ten connections, or "" for one that fails."""
        self.inputs.is_volatile = True
        ends = f"{sender} {receiver}"
        if ends not in self.sent and self.teacher.has_last_change:
            raise NotYet("the instructor made the last change")
        if ends not in self.sent and not self.view.is_past:
            self.sent[ends] = self._send(sender, receiver)
        return self.sent.get(ends, [])

    def _send(self, sender: str, receiver: str) -> list[str]:
        walks = (send(self.view, sender, receiver, "", str(number)).walk for number in range(1, CONNECTIONS + 1))
        return [walk.receiver if walk.verdict == WalkResult.ANSWERED else "" for walk in walks]

    def clock(self, time: float) -> float:
        """Convert a virtual time to the cluster time that the dashboard shows."""
        return time - self.view.cluster.started

    def read_objects(self, expression: Expression) -> dict[str, Any]:
        """Return the objects of the resources that the expression names."""
        return {
            name: [
                obj
                for obj in self.teacher.objects(self.view, stored_name(name))
                if self._is_in_scope(obj["metadata"], expression)
            ]
            for name in expression.resources
        }

    def _is_in_scope(self, metadata: Mapping[str, Any], expression: Expression) -> bool:
        is_limited = self.namespace and expression.takes_namespace
        return not is_limited or metadata.get("namespace", "") in ("", self.namespace)

    def read_history(self, expression: Expression) -> list[dict[str, Any]]:
        """Return the writes that the expression needs."""
        cluster, filters = self.view.cluster, expression.filters["history"]
        span = cluster.pk, self.since.revision, cluster.revision if self.view.is_past else maxsize
        match only(filters, "resource"):
            case None:
                rows = list(_written(*span)[:HISTORY_MAX])
            case resources:
                rows = sorted((row for one in resources for row in _written_of(*span, one)), key=attrgetter("revision"))
        rows = [row for row in rows if not self.teacher.explains_write(row, is_invariant=self.is_invariant)]
        gone = [row.prev_revision for row in rows if row.value is None]
        last = _values(cluster.pk, gone) if gone else {}
        return [
            {
                "at": self.clock(row.time),
                "resource": row.resource,
                **_named(row),
                "did": WROTE.get(None if row.value is None else row.version, "changed"),
                "by": row.actor,
                "object": orjson.loads(row.value or last.get(row.prev_revision) or "{}"),
            }
            for row in rows
            if self._is_in_scope(_named(row), expression)
        ]

    def read_journal(self, expression: Expression) -> list[dict[str, Any]]:
        """Return the journal events that the expression needs."""
        filters, since = expression.filters["journal"], (self.view.cluster.pk, self.since.seq)
        kinds = only(filters, "kind")
        entries = after(*since) if kinds is None else of_kinds(*since, kinds)
        if self.view.is_past:
            entries = [entry for entry in entries if entry.seq <= self.view.cluster.journal_seq]
        if self.teacher.view is not None:
            entries = [
                entry for entry in entries if not self.teacher.explains_event(entry, is_invariant=self.is_invariant)
            ]
        events = (
            {**entry.event.to_wire(), "kind": entry.event.kind, "at": self.clock(entry.time)} for entry in entries
        )
        return [one for one in events if passes(one, filters)]

    def read_parts(self) -> dict[str, str]:
        """Return the state of each component and etcd member."""
        members = {member["name"]: member["state"] for member in self.view.status["etcd"]["members"]}
        return self.teacher.faults.states(members | {part.target: part.state for part in self.view.parts.values()})

    def read_manual_roles(self) -> list[str]:
        """Return the control loops that the student does by hand, or would without the instructor."""
        taken = {role.target: role in self.view.manual_roles for role in ManualRole}
        for (kind, target, _), override in self.teacher.faults.active.items():
            if kind == TAKEN_OVER:
                taken[target] = override.own is not None
        return [role.value for role in ManualRole if taken[role.target]]

    def read_roles(self) -> dict[str, str]:
        """Return the role of each etcd member."""
        members = self.view.status["etcd"]["members"]
        roles = {member["name"]: member["role"] or ("" if member["votes"] else "learner") for member in members}
        return {name: role for name, role in (roles | self.teacher.faults.roles).items() if role is not None}

    def read_traffic(self) -> dict[str, dict[str, float]]:
        """Return the recent requests of each Service, unless they show the effect of an instructor's change."""
        return {} if self.teacher.has_last_change else recent_traffic(self.view, self.since.time)

    def read_cuts(self) -> list[str]:
        """Return the partitioned links."""
        return self.teacher.faults.cuts(" ".join(sorted(ends)) for ends in self.view.cuts)

    def read_undrained(self) -> list[str]:
        """Return the nodes whose kubelet was upgraded without a drain."""
        records = KernelTable.objects.filter(cluster=self.view.cluster, name=Drained.key).values_list("node", "data")
        return sorted(node for node, row in records if not Drained(**row).at_upgrade)

    def read_snapshots(self) -> dict[str, list[str]]:
        """Return the keys in the saved etcd snapshots."""
        return snapshot_keys(self.view.cluster.pk)

    def read_fsync(self) -> dict[str, float]:
        """Return the seconds that an fsync of each etcd member takes."""
        return self.teacher.faults.fsync({row["name"]: row["fsync"] for row in self.view.status["etcd"]["members"]})


def mark(view: ClusterView) -> Mark:
    """Return the position of `view` in the history."""
    return Mark(view.now, view.cluster.revision, view.cluster.journal_seq)


def _written(cluster_id: int, since: int, until: int) -> QuerySet[Revision]:
    later = Revision.objects.filter(cluster_id=cluster_id, revision__gt=since, revision__lte=until)
    return later.exclude(resource__in=CHATTER).order_by("revision")


@prepared
def _written_of(cluster_id: int, since: int, until: int, resource: str) -> QuerySet[Revision]:
    return _written(cluster_id, since, until).filter(resource=resource)[:HISTORY_MAX]


def _values(cluster_id: int, revisions: list[int]) -> dict[Any, str | None]:
    return dict(Revision.objects.filter(cluster_id=cluster_id, revision__in=revisions).values_list("revision", "value"))


def _named(row: Revision) -> dict[str, str]:
    namespace, _, name = name_of(row.key, row.resource).rpartition("/")
    return {"namespace": namespace, "name": name}
