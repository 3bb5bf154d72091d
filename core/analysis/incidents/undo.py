"""Tests a cause: undoes it on a copy of the cluster, runs the copy ahead, and checks whether that is a repair.

The caller chooses the database. `undo_client.py` uses an in-memory one in a separate process.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from enum import StrEnum
from functools import partial
from itertools import chain, islice
from math import inf
from typing import Any, NamedTuple

from core.analysis.incidents.changes import Action, Change, fields_of
from core.analysis.incidents.component_inputs import UNIT_FILES
from core.analysis.incidents.deadlines import NEVER
from core.analysis.incidents.detection import detect
from core.analysis.incidents.file_diffs import without_edit
from core.analysis.incidents.problem import Problem
from core.analysis.incidents.repairs import protected_objects, removes_protected, stopped_workloads
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.units import UNITS
from core.journal.effects import undo_of
from core.journal.traffic import counted_between
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.records import FileEdit
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj, clone
from core.lib.kube.rates import parse_rate, rate_at
from core.lib.kube.requests import Request
from core.lib.kube.wellknown import LAST_APPLIED
from core.linux.kernel.encoding import to_text
from core.models import LOAD, Cluster
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.jobs.runner import Runner

STEP, AHEAD = 15, 360  # virtual seconds; the longest back-off of a container is five minutes
STEP_BUDGET = 20.0  # wall seconds
HEALTHY_STEPS = 2  # in a row, because an overloaded or crashing Pod recovers briefly
SETTLE_STEPS = 8  # after the recovery, in which a problem that the undo has added can still end
KEPT_METADATA = ("name", "namespace", "labels", "annotations")


class Outcome(StrEnum):
    """What became of the problems."""

    ENDS = "ends"
    ENDS_ANYWAY = "ends anyway"
    CONTINUES = "continues"
    REFUSED = "refused"
    STOPS_WORKLOAD = "stops workload"
    ADDS_PROBLEM = "adds problem"


class Result(NamedTuple):
    """The outcome after `seconds` of virtual time. `message` has the error of the undo, or names what it harmed."""

    outcome: Outcome
    seconds: float = 0.0
    message: str = ""


class _Sample(NamedTuple):
    """The problems of a copy, by subject, after `seconds` of virtual time."""

    seconds: float
    problems: dict[str, Problem]


def can_undo(change: Change) -> bool:
    """Return whether the state before a change is known, and an action restores it."""
    if change.edit:
        return change.edit.has_content
    if change.action == Action.DELETE:
        return not change.after  # otherwise it waits for finalizers, or has taken other objects with it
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


def try_undo(state: Checkpoint, change: Change, subjects: Collection[str]) -> Result:
    """Run one copy without the change. If its subjects recover, compare it with a control copy that keeps the change."""
    copy = Runner.restore(state, "undone")
    protected = protected_objects(_view_of(copy), subjects)
    if removes_protected(change, protected):
        return Result(Outcome.STOPS_WORKLOAD, message=f"{change.kind} {Key(change.namespace, change.name)}")
    related = [each for each in change.related if can_undo(each) and not removes_protected(each, protected)]
    try:
        for each in (change, *related):
            _undo(copy, each)
    except (ApiError, UnknownTarget, OSError) as error:
        return Result(Outcome.REFUSED, message=str(error))

    samples = _samples(copy)
    recovery = _recovery(samples, subjects)
    if not recovery:
        return Result(Outcome.CONTINUES, copy.now() - state.time)
    control = _samples(Runner.restore(state, "unchanged"))
    unchanged = list(islice(control, round(recovery[-1].seconds / STEP)))
    if unaided := _recovery(unchanged, subjects):
        return Result(Outcome.ENDS_ANYWAY, unaided[0].seconds)

    seconds = recovery[0].seconds
    added = _added_problems(chain(recovery, samples), chain(unchanged[-HEALTHY_STEPS:], control))
    if stopped := next(stopped_workloads(_view_of(copy).objects, protected), None):
        return Result(Outcome.STOPS_WORKLOAD, seconds, stopped)
    if failing := [problem for problem in added if problem.warn_at <= copy.now()]:
        return Result(Outcome.ADDS_PROBLEM, seconds, failing[0].name)
    return Result(Outcome.ENDS, seconds)


def _view_of(copy: Runner) -> ClusterView:
    traffic = partial(counted_between, copy.cluster.pk, until=copy.now())
    return replace(ClusterView.bare(Cluster.read(copy.cluster.pk)), now=copy.now(), traffic=traffic)


def _samples(copy: Runner) -> Iterator[_Sample]:
    """Run a copy one step further for each sample."""
    for seconds in copy.steps(range(STEP, AHEAD + 1, STEP), STEP_BUDGET):
        copy.save()
        yield _Sample(seconds, {problem.subject: problem for problem in reversed(detect(_view_of(copy)))})


def _recovery(samples: Iterable[_Sample], subjects: Collection[str]) -> list[_Sample]:
    """Return the first HEALTHY_STEPS samples in a row in which no subject has a problem, if there are any."""
    healthy: list[_Sample] = []
    for sample in samples:
        healthy = [*healthy, sample] if sample.problems.keys().isdisjoint(subjects) else []
        if len(healthy) == HEALTHY_STEPS:
            return healthy
    return []


def _added_problems(samples: Iterable[_Sample], control: Iterator[_Sample]) -> list[Problem]:
    """Return the problems that the control copy does not have, and that do not end within SETTLE_STEPS."""
    expected: set[str] = set()
    added: list[list[Problem]] = []
    for sample in islice(samples, SETTLE_STEPS):
        if unchanged := next(control, None):  # the control copy can exceed its budget
            expected.update(unchanged.problems)
        added.append(
            [each for each in sample.problems.values() if each.subject not in expected and each.warn_at < NEVER]
        )
        if len(added) >= HEALTHY_STEPS and not any(added[-HEALTHY_STEPS:]):
            break
    return list(chain(*added[-HEALTHY_STEPS:]))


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


def reverted(before: Any, after: Any, current: Any) -> Any:
    """Return `current` without the change from `before` to `after`, but with all later changes of other fields."""
    if before == after:
        return current
    if current == after:
        return before
    values = [type(current)() if each is None else each for each in (before, after, current)]
    if all(isinstance(each, dict) for each in values):
        merged = {name: reverted(*(each.get(name) for each in values)) for name in current | values[0]}
        return {name: value for name, value in merged.items() if value is not None}
    if all(
        isinstance(each, list) and all(isinstance(item, dict) and "name" in item for item in each) for each in values
    ):
        return list(reverted(*({item["name"]: item for item in each} for each in values)).values())
    return before
