"""Tests a cause: undoes it on a copy of the cluster, runs the copy ahead, and checks whether that is a repair.

The caller chooses the database. `undo_client.py` uses an in-memory one in a separate process.
"""

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from math import inf

from core.analysis.incidents.changes import Action, Change, fields_of
from core.analysis.incidents.component_inputs import UNIT_FILES
from core.analysis.incidents.file_diffs import without_edit
from core.analysis.incidents.fixes.calls import Call
from core.analysis.incidents.fixes.verification import Outcome, Result, Verifier
from core.analysis.incidents.repairs import removes_protected
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.units import UNITS
from core.journal.effects import undo_of
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.records import FileEdit
from core.lib.kube.edits import reverted
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj, clone
from core.lib.kube.rates import parse_rate, rate_at
from core.lib.kube.requests import Request
from core.lib.kube.wellknown import LAST_APPLIED
from core.lib.language import tr
from core.linux.kernel.encoding import to_text
from core.models import LOAD
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.jobs.runner import Runner

KEPT_METADATA = ("name", "namespace", "labels", "annotations")


def check_copies_work(view: ClusterView) -> None:
    """Raise NothingToDo while a role is taken. With the role, no repair works on a copy; without it, any seems to."""
    if view.manual_roles:
        raise NothingToDo(tr("a copy of the cluster cannot do the job that you have taken over; hand it back first"))


def can_undo(change: Change) -> bool:
    """Return whether the state before a change is known, and an action restores it."""
    if change.edit:
        return change.edit.has_content
    if change.action == Action.DELETE:
        return not change.after  # otherwise it waits for finalizers, or has taken other objects with it
    if change.is_binding:
        return False
    return bool(change.resource) or any(map(undo_of, change.effects))


def is_overwritten(view: ClusterView, change: Change) -> bool:
    """Return whether later writes have replaced all that a write did. Its incident can outlast such a repair."""
    if not change.resource:
        return False
    current = view.objects.get(change.resource, change.namespace, change.name)
    if change.action == Action.DELETE:
        return current is not None
    if current is None or current["metadata"]["uid"] != change.after["metadata"]["uid"]:
        return True
    values = fields_of(current)
    return all(values.get(path) != new for path, (_, new) in change.fields.items() if not path.endswith(LAST_APPLIED))


def try_undo(state: Checkpoint, change: Change, subjects: Collection[str], calls: Collection[Call] = ()) -> Result:
    """Return what becomes of the subjects' problems and of the failed calls on a copy without the change."""
    return verify_undo(Verifier(state, subjects, calls), Runner.restore(state, "undone"), change)


def verify_undo(verifier: Verifier, copy: Runner, change: Change) -> Result:
    """Undo a change and its related ones on a copy, and judge the copy."""
    protected = verifier.protected
    if removes_protected(change, protected):
        return Result(Outcome.STOPS_WORKLOAD, message=f"{change.kind} {Key(change.namespace, change.name)}")
    related = [each for each in change.related if can_undo(each) and not removes_protected(each, protected)]
    try:
        for each in (change, *related):
            _undo(copy, each)
    except (ApiError, UnknownTarget, OSError) as error:
        return Result(Outcome.REFUSED, message=str(error))
    return verifier.verify(copy, replaces_pods=bool(change.resource))


def _undo(copy: Runner, change: Change) -> None:
    if change.edit:
        _undo_edit(copy.host, change.name.partition(":")[0], change.edit)
    elif change.resource:
        undo_write(change, copy.execute)
    for action in undo_actions(change):
        with suppress(NothingToDo):  # it has ended already
            copy.act(*action)


def _undo_edit(host: Host, node: str, edit: FileEdit) -> None:
    """Restore a file, and restart the units and static Pods that read it, as an administrator would."""
    files, path = NodeFiles(host.volumes, node, host.tasks), to_text(edit.path)
    inode = without_edit(edit, files.tree.get(edit.path))
    files.write({path: inode and replace(inode, mtime=host.now())}, host.now())
    if (disk := host.tasks.disks.get(node)) is None:  # the machine is off
        return
    for container in list(disk.containers):
        if container.pod.endswith(f"-{node}") and path in " ".join(container.config.command):
            host.tasks.kill(container, host.now())
    for kind, prefixes in UNIT_FILES.items():
        if path.startswith(prefixes):
            host.systemd.daemon_reload(node)
            host.systemd.restart(node, UNITS[kind])


def undo_actions(change: Change) -> Iterator[tuple[str, str, str]]:
    """Yield the verb, target and argument of each action that ends a fault, or restores the load that it replaced."""
    yield from filter(None, map(undo_of, change.effects))
    effects = change.event.effects if change.event else None
    for effect in effects or ():
        if effect.kind == LOAD and not effect.is_active and (rate := rate_at(parse_rate(effect.peer), inf)):
            yield LOAD, effect.target, str(rate)


def undo_write(change: Change, execute: Callable[[Request], Obj]) -> None:
    """Send the API requests that undo a write. Raises ApiError."""

    def send(verb: str, name: str, body: Obj | None = None, **options: str) -> Obj:
        return execute(Request(verb, change.resource, change.namespace, name, body=body, options=options))

    if change.action == Action.CREATE:
        send("delete", change.name, propagationPolicy="Background")  # by default, a Job would leave its Pods
    elif change.action == Action.DELETE:
        metadata = {name: value for name, value in change.before["metadata"].items() if name in KEPT_METADATA}
        send("create", "", clone(change.before | {"metadata": metadata}))
    else:
        current = send("get", change.name)
        body = reverted(change.before, change.after, current)
        versions = {name: current["metadata"][name] for name in ("resourceVersion", "uid")}
        send("update", change.name, clone(body | {"metadata": body["metadata"] | versions}))
