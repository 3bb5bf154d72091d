"""The changes that a process makes on a node. They can hold keys, so the node's disk has them instead of the journal."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise
from math import inf

from core.analysis.incidents.changes import SLACK, Action, Change, ChangeLog
from core.analysis.incidents.components import subject_of
from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.file_diffs import changed_lines, changes_only_comments, is_undone
from core.analysis.incidents.inputs import Files, Weight, is_quoted, messages_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.static_pods import node_holding
from core.analysis.why.units import UNITS
from core.journal.actors import ETCD_RESTORE
from core.journal.events import ComponentChanged, Effect
from core.journal.fault_verbs import STOPPED
from core.kubernetes.runtime.node_edits import MERGE_SECONDS, ROOT, edits_on, is_same
from core.kubernetes.runtime.records import FileEdit
from core.kubernetes.runtime.systemd.records import INACTIVE, UnitStates
from core.lib.kubeadm.paths import MANIFESTS, manifest
from core.linux.kernel.encoding import to_text
from core.simulator.engine.nodes.volume_contents import stored_node_files

PROVEN_SECONDS = 30.0  # for which a component must run to show that the files that it started with are fine
RESTART_SECONDS = 120.0  # from the edit of a manifest to the start of its new Pod, at most
STARTS_MAX = 40  # starts and stops of a component that are examined
FLAG_PATH = re.compile(r"--[\w-]+=(/[\w./-]+)")


def file_changes(log: ChangeLog, source: Files) -> Iterator[tuple[Change, Weight]]:
    """Yield the edits that are in effect for the component that reads the files."""
    view, edits = log.view, log.file_edits(source.node)
    if not edits:
        return
    prefixes = (*source.prefixes, *_named_in_flags(view, source))
    since, until, stopped = _read_between(view, source.reader)
    text = " ".join(
        messages_of(answer) for _, answer in steps_of(view, subject_of(source.reader or f"node/{source.node}"))
    )
    for index, edit in enumerate(edits):
        if not edit.path.startswith(prefixes) or not since < edit.time <= until or _is_harmless(edit, edits[:index]):
            continue
        if source.flag and not _changes_flag(edit, source.flag):
            continue
        later = (each for each in edits[index + 1 :] if each.path == edit.path)
        undone = next((each.time for each in later if is_undone(edit, each)), inf)
        if undone == inf and _is_cited(edit, text):
            yield _with_command(source.node, edit, edits), Weight.CITED
        elif undone >= min(stopped, until):  # a repair takes effect only at the next start
            is_direct = undone == inf and edit.time <= stopped
            yield _with_command(source.node, edit, edits), Weight.USED if is_direct else Weight.INDIRECT


def _named_in_flags(view: ClusterView, source: Files) -> Iterator[str]:
    """A static Pod's manifest names its certificates, keys and kubeconfigs."""
    for path in source.prefixes:
        if path.startswith(MANIFESTS):
            yield from FLAG_PATH.findall(stored_node_files(view.cluster.pk, source.node).read(path) or "")


def _read_between(view: ClusterView, target: str) -> tuple[float, float, float]:
    """Return the period whose edits can have harmed a component, and the time at which it stopped, if it has."""
    turns = view.journal(ComponentChanged, most=STARTS_MAX, target=target) if target else []
    part = view.parts.get(target)
    if part and part.runs:
        return 0.0, view.now - part.age + SLACK if part.kind in UNITS else inf, inf
    for stop, start in pairwise(turns):
        if start.event.state != STOPPED and start.age - stop.age >= PROVEN_SECONDS:
            return view.now - start.age, inf, view.now - stop.age + SLACK
    return 0.0, inf, view.now - part.age + SLACK if part else inf


def _is_harmless(edit: FileEdit, earlier: list[FileEdit]) -> bool:
    originals = [each.before for each in earlier if each.path == edit.path and each.before and each.has_content]
    is_repair = bool(originals) and is_same(originals[0], edit.after)
    return is_repair or changes_only_comments(edit)


def _changes_flag(edit: FileEdit, flag: str) -> bool:
    return any(flag in (line or "") for _, *lines in changed_lines(edit) for line in lines)


def _is_cited(edit: FileEdit, text: str) -> bool:
    """An error message names a file that is missing, or quotes a word that the edit has introduced."""
    if edit.after is None:
        return edit.path in text
    old = edit.before.data if edit.before else ""
    words = (word for _, _, new in changed_lines(edit) for word in re.findall(r"[\w/.-]{4,}", new or ""))
    return bool(old) and any(word not in old and is_quoted(word, text) for word in words)


def _with_command(node: str, edit: FileEdit, edits: list[FileEdit]) -> Change:
    """One command can change many files."""
    own = (each for each in edits if (each.actor, each.pid) == (edit.actor, edit.pid) and each.path != edit.path)
    related = (_change(node, each) for each in own if abs(each.time - edit.time) <= MERGE_SECONDS)
    return replace(_change(node, edit), related=tuple(related))


def _change(node: str, edit: FileEdit) -> Change:
    action = Action.FILE if edit.after else Action.REMOVE
    return Change(action, "File", "", f"{node}:{to_text(edit.path)}", edit.actor, edit.time, edit=edit)


def behind_restore(log: ChangeLog, change: Change) -> Change:
    """If etcd has replaced an object by starting from other data, return the edit of its manifest that led to that."""
    if change.actor != ETCD_RESTORE:
        return change
    nodes = {node_holding(log.view, member["name"]) for member in log.view.status["etcd"]["members"]}
    edits = (
        _change(node, each) for node in sorted(nodes) for each in log.file_edits(node) if each.path == manifest("etcd")
    )
    recent = (each for each in edits if -SLACK <= change.time - each.time <= RESTART_SECONDS)
    return max(recent, key=lambda each: each.time, default=change)


def unit_stops(view: ClusterView, target: str) -> Iterator[Change]:
    """Yield the stop of a kubelet or containerd whose unit is inactive. A unit that has failed is not."""
    part = view.parts.get(target)
    if view.is_past or part is None or part.runs or part.kind not in UNITS:
        return
    disk, unit, time = view.disk(part.node), UNITS[part.kind], view.now - part.age
    states = disk.note(UnitStates)
    if states and states.units[unit].active == INACTIVE and time > view.cluster.started:
        actor = edits_on(disk).stops.get(unit, ROOT)
        yield Change(Action.STOP, "Component", "", target, actor, time, effects=(Effect(STOPPED, target),))
