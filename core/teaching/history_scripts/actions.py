"""Reads what a user has done in a cluster, in order: typed commands, faults, skips of the clock, and other writes.

A typed command repeats its own writes. Any other write of a user becomes a command of its own, whether it came from the
editor pane, a button, `kubectl edit` or a kubectl outside the dashboard.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from math import inf

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import ClockSet, DrainChanged, Intervened
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.pods import node_of
from core.models import Cluster, JournalEntry, UserCommand
from core.simulator.engine.history.past import Then, entry_at, revision_at
from core.simulator.engine.injection.node_drain import DRAIN
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.history_scripts import node_files, timeline
from core.teaching.history_scripts.faults import journaled_command
from core.teaching.history_scripts.history import Write, change_times
from core.teaching.history_scripts.own_writes import READERS, own_writes
from core.teaching.history_scripts.scenes import Scene
from core.teaching.history_scripts.shell_names import LiteralNames
from core.teaching.history_scripts.typed_commands import EDITOR, OBJECT_EDITOR, Typed, Workstation
from core.teaching.history_scripts.user_objects import UserObjects, is_generated_secret
from core.teaching.history_scripts.writes import WriteCommands
from core.teaching.scripts.scenario import UNRECORDED

KINDS = (Intervened.kind, DrainChanged.kind, ClockSet.kind)
ONLY_READS = re.compile(rf"{READERS}\b[^;&|$`]*(\| *{READERS}\b[^;&|$`]*)*")
IN_BACKGROUND = re.compile(r"(?!.*\b(port-forward|proxy)\b).*[^&]& *", re.DOTALL)


@dataclass(slots=True)
class Action:
    """A scene that began after the write `revision` and the journal entry `seq`, at the cluster time `time`.

    A `typed` command has run until `last_revision`. A skip lasts until `skip_to`.
    """

    revision: float
    seq: float
    time: float
    scene: Scene
    typed: Typed | None = None
    last_revision: float = 0
    changes_cluster: bool = True
    skip_to: float = 0

    def repeated(self, writes: list[Write]) -> list[Write]:
        """Return the writes that the scene makes again."""
        if self.typed is None or self.scene.omission:
            return []
        return own_writes(self.typed, [each for each in writes if self.revision < each.revision <= self.last_revision])


def in_order(actions: Iterable[Action]) -> list[Action]:
    """Sort by the position in the history, because a paused clock gives many actions the same time."""
    return sorted(actions, key=lambda action: (action.revision, action.seq))


def view_before(cluster: Cluster, action: Action) -> ClusterView:
    """Return the cluster as the action has found it."""
    seq = int(action.seq) or entry_at(cluster, action.time)
    return ClusterView.then(cluster, Then(action.time, int(action.revision), seq))


def typed_actions(cluster: Cluster, commands: list[Typed], workstation: Workstation) -> Iterator[Action]:
    """Yield the actions of typed commands. The writes of `kubectl edit` take its place."""
    starts = [revisions_of(cluster, typed.first)[0] for typed in commands]
    for number, (typed, start) in enumerate(zip(commands, starts, strict=True), 1):
        row = typed.first
        if OBJECT_EDITOR.fullmatch(typed.line):
            continue
        if edits := _node_edits(cluster, typed, commands[number:]):
            yield from (Action(start, row.seq, row.time, Scene(command)) for command in edits)
            continue
        end: float | None = revisions_of(cluster, typed.last)[1]
        if end is None or IN_BACKGROUND.fullmatch(typed.line):
            end = starts[number] if number < len(starts) else inf
        for scene in workstation.scenes(typed):
            changes_cluster = bool(UNRECORDED.search(scene.command))
            yield Action(start, row.seq, row.time, scene, typed, end, changes_cluster)


def revisions_of(cluster: Cluster, row: UserCommand) -> tuple[int, int | None]:
    """Return the revisions at which a command started and ended. An earlier release has logged only its time."""
    start = revision_at(cluster, row.time) if row.start_revision is None else row.start_revision
    return start, row.end_revision


def _node_edits(cluster: Cluster, typed: Typed, later: list[Typed]) -> list[str]:
    """Return the commands that repeat what an editor on a node has saved."""
    if not typed.node or not EDITOR.fullmatch(typed.line):
        return []
    until = next((each.first.time for each in later if each.node == typed.node), inf)
    edits = node_files.edits_between(cluster, typed.node, typed.first.time, until)
    commands = [node_files.edit_command(edit) for edit in edits if edit.path.rpartition("/")[2] in typed.line]
    return [node_files.ssh_command(typed.node, f"sudo {each}") for each in commands] if all(commands) else []


def fault_actions(cluster: Cluster, entries: Iterable[JournalEntry]) -> Iterator[Action]:
    """Yield an action for each fault and each skip of the clock. `entries` have the KINDS."""
    for entry in entries:
        position = entry.revision, entry.seq - 0.5, entry.time
        if entry.kind != ClockSet.kind:
            if command := journaled_command(cluster, entry):
                yield Action(*position, Scene(command))
        elif skip_to := entry.data.get("skip_to"):
            yield Action(*position, Scene(""), skip_to=skip_to)


def with_writes(
    cluster: Cluster, actions: list[Action], writes: list[Write], shown: Callable[[Obj], Obj | None]
) -> list[Action]:
    """Return the actions in order, with one for each write that none of them repeats. `shown` is the filter."""
    (cache := server_of(cluster.pk).cache).catch_up()
    commands = WriteCommands(UserObjects(cache.registry.by_name, writes), LiteralNames(), shown, is_readable=True)
    writes, repeated = list(_without_drains(writes)), set[int]()
    for action in actions:
        if own := action.repeated(writes):
            action.changes_cluster = True
            repeated.update(write.revision for write in own)
    added: list[Action] = []
    for write in writes:
        if write.revision not in repeated and not is_generated_secret(write.obj):
            lines = commands.commands(write.resource, write.before, write.after)
            added += (Action(write.revision - 0.5, 0, write.time, Scene(line)) for line in lines)
    return in_order([*actions, *added])


def _without_drains(writes: list[Write]) -> Iterator[Write]:
    """The command `drain` cordons a node and evicts its Pods. The node has an annotation for that long."""
    drained: set[str] = set()
    for write in writes:
        if write.resource == "nodes":
            old, new = (annotations_of(node).get(DRAIN) if node else None for node in (write.before, write.after))
            (drained.add if new else drained.discard)(key_of(write.obj).name)
            is_uncordoned = not write.obj["spec"].get("unschedulable")
            if old != new and not is_uncordoned:
                continue
        if not (write.resource == "pods" and node_of(write.obj) in drained):
            yield write


def with_skips_as_waits(actions: list[Action], began: float, now: float) -> list[Action]:
    """Give each skip the command that waits until its end. The next action can have cut it short.

    A skip ends at a timer, which has also run since the action before it, or since the recording `began`.
    """
    kept, previous = [], began
    for action, end in zip(actions, [*(each.time for each in actions[1:]), now], strict=False):
        if action.skip_to:
            action.skip_to = min(action.skip_to, end)
            action.time = max(min(previous, action.time), action.time - timeline.EVICTION_WAIT)
            action.scene.command = timeline.run(action.skip_to - action.time)
        previous = action.skip_to or action.time
        if not action.skip_to or action.skip_to - action.time >= 1:
            kept.append(action)
    return kept


def add_waits(cluster: Cluster, actions: list[Action], now: float, *, is_demo: bool) -> None:
    """Add the waits that the next command needs. `actions` are those that the script includes."""
    if not actions:
        return
    changes = change_times(cluster, int(actions[0].revision))
    for number, action in enumerate(actions, 1):
        later = actions[number:]
        end = later[0].time if later else now
        if action.skip_to:
            action.skip_to = timeline.end_of_skip(action.skip_to, end, changes.of_pods)
        start = action.skip_to or action.time
        if seconds := timeline.late_effect(start, end, changes.of_pods):
            action.scene.after = timeline.long_wait(seconds, is_demo=is_demo)
        elif action.changes_cluster and not (later and later[0].skip_to):
            is_cut_short = timeline.is_cut_short(start, _next_intervention(later), changes.of_workloads)
            action.scene.after = [timeline.run(end - start)] * (end - start >= 1) if is_cut_short else ["settle"]


def _next_intervention(later: list[Action]) -> float:
    """Return the time of the next change, or infinity if a command that needs running Pods comes first."""
    for action in later:
        if ONLY_READS.fullmatch(action.scene.command):
            continue
        needs_pods = not action.changes_cluster or UNRECORDED.search(action.scene.command.removeprefix("kill "))
        return inf if needs_pods else action.time
    return inf
