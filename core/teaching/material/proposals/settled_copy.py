"""Runs a copy of the author's cluster until it has settled, and tests goals in it. Use it in a job.

The author may stop recording while the cluster is still reacting, so nothing here reads the live cluster's state.
"""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from itertools import chain

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import name_of
from core.journal.actors import SENT_FROM_OUTSIDE
from core.journal.reading import of_kinds
from core.kubernetes.controllers.batch.job.conditions import is_finished
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import CHATTER, CRDS, WORKLOADS
from core.linux.kernel.inodes import FILE, Tree
from core.simulator.engine.history.past import Then
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.exercise_format.clauses import CheckedGoal, in_scope, read_clause
from core.teaching.exercise_format.declared_goals.compiling import GoalScope
from core.teaching.exercise_format.declared_goals.reading import fields_of
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.expressions.cel_context import CelContext, Mark, mark
from core.teaching.expressions.compiling import BadExpression
from core.teaching.goals.command_tester import CommandTester
from core.teaching.goals.home_files import checked_files
from core.teaching.history_scripts.user_objects import HELM_RELEASE
from core.teaching.material.proposals.goal_fields import Goal
from core.teaching.material.proposals.journal_goals import EVENT_KINDS
from core.teaching.material.proposals.recorded_step import Change, RecordedStep
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.goal_checks import SETTLE, problem_of
from core.teaching.scripts.virtual_cluster import VirtualCluster

LASTS = 60  # seconds for which a goal must stay true
JOB_SECONDS, JOB_POLL = 300, 10  # to wait for the author's Jobs
REDIRECTION = re.compile(r"(?<![\d<>&])>>? *(?:~/)?([\w][\w./-]*)")


@dataclass(frozen=True, slots=True)
class Recording:
    """What a job gets: the cluster with its history, where the step began, and the author's home directory."""

    state: Checkpoint
    start: Mark
    script: str
    home: Tree
    namespace: str = "default"


@contextmanager
def settled(recording: Recording) -> Iterator[SettledCopy]:
    """Return a copy that has settled, and has then run for LASTS seconds. Raises Forgotten."""
    with VirtualCluster.restore(recording.state) as cluster:
        yield SettledCopy(cluster, recording)


class SettledCopy:
    """The three times at which a goal is tested. Each is a view of the past, which no command goal can change."""

    def __init__(self, cluster: VirtualCluster, recording: Recording) -> None:
        self.cluster, self.recording = cluster, recording
        self.before = self._view(recording.start)
        self.changes = self._changes()
        cluster.play(SETTLE, ignores_errors=True)
        self._wait_for_jobs()
        at_rest = mark(cluster.look())
        cluster.run(LASTS)
        self.after, self.later = self._view(at_rest), self._view(mark(cluster.look()))
        manifests = [*chain(*map(self.before.objects.all, WORKLOADS)), *self.after.objects.all(CRDS)]
        self.scope = GoalScope(recording.namespace, manifests)
        self._test = cache(self._tester)

    def step(self, text: str) -> RecordedStep:
        """Return what the rules read."""
        recording = self.recording
        entries = of_kinds(self.cluster.cluster.pk, recording.start.seq, EVENT_KINDS)
        commands = (line[2:] for line in recording.script.splitlines() if line.startswith("> "))
        targets = dict.fromkeys(path for line in commands for path in REDIRECTION.findall(line))
        return RecordedStep(
            changes=self.changes,
            before=self.before.objects.all,
            after=self.after.objects.all,
            events=[{**entry.event.to_wire(), "kind": entry.event.kind} for entry in entries],
            script=recording.script,
            text=text,
            files=[path for path in targets if (file := recording.home.get(f"/{path}")) and file.kind == FILE],
            logs=lambda arguments: self.cluster.shell(f"kubectl logs {arguments} --tail=1 2>/dev/null").output,
        )

    def holds_before(self, goal: Goal) -> bool:
        """Return whether a goal holds when the step begins. A command or a file counts as unmet then."""
        return not any(name in goal for name in ("run", "request", "file")) and self._holds(goal, self.before)

    def holds_after(self, goal: Goal) -> bool:
        """Return whether a goal holds in the settled cluster, and still LASTS seconds later."""
        views = (self.later,) if "run" in goal or "request" in goal else (self.after, self.later)
        return all(self._holds(goal, view) for view in views)

    def _holds(self, goal: Goal, view: ClusterView) -> bool:
        """An invalid goal does not hold. So a rule can never propose one."""
        try:
            return self._test(json.dumps(goal, default=str))(view)
        except BadLab, BadExpression:
            return False

    def _tester(self, text: str) -> Callable[[ClusterView], bool]:
        """Read a goal from JSON once. Raises BadLab."""
        clause = in_scope(read_clause(fields_of(json.loads(text))), self.scope, hides_values=False)
        if isinstance(clause, CheckedGoal):
            return lambda view: self._succeeds(clause)
        return lambda view: clause.check(self._context(view)).standing == StepStatus.PASSED

    def _succeeds(self, goal: CheckedGoal) -> bool:
        self.cluster.reset_workstation(checked_files(self.recording.home, [goal]))
        tester = CommandTester(self.cluster, self.recording.namespace, self.cluster.cluster.signing_key)
        return not problem_of(tester, goal)

    def _context(self, view: ClusterView) -> CelContext:
        return CelContext(view, self.recording.start, home_files=lambda: self.recording.home)

    def _view(self, position: Mark) -> ClusterView:
        self.cluster.cluster.reread()
        return ClusterView.then(self.cluster.cluster, Then(position.time, position.revision, position.seq))

    def _changes(self) -> list[Change]:
        """Return the author's writes by object, in the order of their first write."""
        rows = self.cluster.cluster.revisions.filter(SENT_FROM_OUTSIDE, revision__gt=self.recording.start.revision)
        versions: dict[tuple[str, str], list[Obj | None]] = {}
        for row in rows.exclude(resource__in=CHATTER).order_by("revision"):
            versions.setdefault((row.resource, row.key), []).append(orjson.loads(row.value) if row.value else None)
        changes = []
        for (resource, key), written in versions.items():
            namespace, _, name = name_of(key, resource).rpartition("/")
            change = Change(resource, self.before.objects.get(resource, namespace, name), tuple(written))
            if (change.old or any(written)) and change.obj.get("type") != HELM_RELEASE:
                changes.append(change)
        return changes

    def _wait_for_jobs(self) -> None:
        keys = {key_of(change.obj) for change in self.changes if change.resource == "jobs.batch"}
        for _ in range(JOB_SECONDS // JOB_POLL):
            jobs = (job for job in self.cluster.all("jobs.batch") if key_of(job) in keys)
            if all(is_finished(job) or job["spec"].get("suspend") for job in jobs):
                return
            self.cluster.run(JOB_POLL)
