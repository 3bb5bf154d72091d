"""Undoes an instructor's actions in the copy of a cluster on which a drill, an exam or a game day is judged."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.effects import action_of, undo_of
from core.journal.events import Continued
from core.journal.fault_verbs import ADDED, REMOVED
from core.kubernetes.apiserver.admission.switching import switch
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj, controller_of, is_deleting
from core.lib.kube.requests import APISERVER, PatchType, Request
from core.models import ChaosExperiment, Cluster, JournalEntry, LabRun, TimedFault
from core.simulator.engine.history.past import Then
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.faults import NothingToDo, UnknownTarget, act
from core.simulator.faults.experiments.steps import steps_of
from core.simulator.jobs.protocol import JobFailed
from core.teaching.attribution import authors
from core.teaching.attribution.teacher_faults import NODE_RECOVERY, TeacherFaults
from core.teaching.attribution.teacher_writes import Name, TeacherWrites
from core.teaching.scripts.virtual_cluster import VirtualCluster

Action = tuple[str, str, str]
"""A fault verb, its target and its argument."""
Undone = tuple[Checkpoint, list[str]]
"""A state, and the objects in it that had to be created again, such as `deployment/web`."""

SETTLE = 10.0  # virtual seconds for an election, or for the garbage collector
KEPT_METADATA = ("name", "namespace", "labels", "annotations", "finalizers", "ownerReferences")


class Undo(NamedTuple):
    """What restores the student's own state: fault actions, admission plugins, and objects (None to delete one)."""

    actions: list[Action]
    plugins: dict[str, bool]
    objects: dict[Name, Obj | None]


def without_instructor(run: LabRun, state: Checkpoint, call: Callable[..., Undone]) -> Undone:
    """Return a checkpoint of the run's cluster as it would be without the instructor.

    `call` runs a function in a child process, and its errors pass through. Raises JobFailed if the actions cannot be
    undone, because a verdict would then be about the instructor's work.
    """
    if not LabRun.objects.filter(pk=run.pk, has_teacher_faults=True).exists():
        return state, []
    (row,) = state.cluster
    teacher = authors.teacher_faults(view_at(run, state))
    undo = Undo(list(_actions(teacher.faults)), teacher.faults.plugins, _objects(teacher.writes))
    later = JournalEntry.objects.filter(cluster=run.cluster_id, seq__gt=row["journal_seq"])
    if later.filter(kind=Continued.kind, data__how="reset").exists():
        raise JobFailed("a reset has removed the history of the instructor's actions")
    has_experiment = any(each["ended"] is None for each in state.parts.get(ChaosExperiment, ()))
    is_scheduled = any(each["state"] == TimedFault.State.SCHEDULED for each in state.parts.get(TimedFault, ()))
    return call(apply_undo, state, undo) if any(undo) or has_experiment or is_scheduled else (state, [])


def view_at(run: LabRun, state: Checkpoint) -> ClusterView:
    """Return a view of the run's cluster at the time of one of its checkpoints."""
    (row,) = state.cluster
    return ClusterView.then(Cluster.read(run.cluster_id), Then(state.time, row["revision"], row["journal_seq"]))


def apply_undo(state: Checkpoint, undo: Undo) -> Undone:
    """Undo the actions in a copy, and let it recover. This runs in a child process."""
    parts = {model: table for model, table in state.parts.items() if model is not TimedFault}
    with VirtualCluster.restore(replace(state, parts=parts)) as copy:
        experiment = ChaosExperiment.running(copy.cluster.pk)
        if experiment is not None and any(step.is_instructors for step in steps_of(experiment.agenda)):
            chaos.cancel(copy.cluster, experiment, copy.clock.now)
        for action in undo.actions:
            with suppress(NothingToDo, UnknownTarget):  # one action can end several faults
                act(copy.cluster, *action, now=copy.clock.now)
        for plugin, is_enabled in undo.plugins.items():
            with suppress(ValueError):  # the instructor has switched it back
                switch(copy.cluster, plugin, is_enabled, now=copy.clock.now)
        copy.run(SETTLE)
        names = sorted(undo.objects, key=lambda name: name[0] != "namespaces")
        created = [own for name in names if (own := _restore(copy, name, undo.objects[name]))]
        for name in names:
            _ensure_exists(copy, name, undo.objects[name])
        copy.run(NODE_RECOVERY)
        return copy.state(), [f"{obj['kind'].lower()}/{obj['metadata']['name']}" for obj in created]


def _actions(faults: TeacherFaults) -> Iterator[Action]:
    """Yield the repairs first, because the student's own fault may need a running target."""
    overrides = list(faults.active.values())
    for override in overrides:
        kind, target = override.effect.kind, override.effect.target
        if kind == REMOVED:
            yield "add", target, ""
        elif kind == ADDED:
            yield "terminate" if target.startswith("node/") else "remove", target, ""
        elif override.own is None and (undo := undo_of(override.effect)):
            yield undo
    yield from filter(None, (action_of(override.own) for override in overrides if override.own))


def _objects(writes: TeacherWrites) -> dict[Name, Obj | None]:
    """Return the student's version of each object that the instructor wrote, or deleted with its namespace."""
    deletions = (write for write in writes.direct if write.new is None or is_deleting(write.new))
    namespaces = {write.name[2] for write in deletions if write.resource == "namespaces"}
    contents = {name for name, own in writes.own.items() if name[1] in namespaces and own and not controller_of(own)}
    derived = {write.name for write in writes.direct if write.actor == APISERVER.name}  # a Service's IPAddress
    return {name: writes.own[name] for name in sorted((writes.edited | contents) - derived)}


def _restore(copy: VirtualCluster, name: Name, own: Obj | None) -> Obj | None:
    """Give an object the student's version, and return that version if the object had to be created again."""
    resource, namespace, object_name = name
    real = copy.look().objects.get(*name)
    if own is not None and real is not None and not is_deleting(real):
        body = _manifest(own)
        body["metadata"]["resourceVersion"] = real["metadata"]["resourceVersion"]
        if not copy.send([Request("update", *name, body=body)]):
            return own if real["metadata"]["uid"] != own["metadata"]["uid"] else None
    if real is not None:  # the instructor created it, or replaced it and changed an immutable field
        finalizers = {"metadata": {"finalizers": None}}
        for error in copy.send([Request("delete", *name, options={"gracePeriodSeconds": 0})]):
            if not isinstance(error, NotFound):
                raise JobFailed(f"cannot undo the instructor's change: {error.message}")
        if resource != "namespaces":
            copy.send([Request("patch", *name, body=finalizers, patch_type=PatchType.MERGE)])
        copy.run(SETTLE)
    if own is not None:
        copy.send([Request("create", resource, namespace, object_name, body=_manifest(own))])
    return own


def _ensure_exists(copy: VirtualCluster, name: Name, own: Obj | None) -> None:
    """Try once more to create an object, because it can depend on one that came later. Raises JobFailed."""
    if own is None or controller_of(own) or copy.look().objects.get(*name) is not None:
        return
    copy.run(SETTLE)
    errors = copy.send([Request("create", *name, body=_manifest(own))])
    if errors and copy.look().objects.get(*name) is None:
        raise JobFailed(f"cannot undo the instructor's deletion: {errors[0].message}")


def _manifest(obj: Obj) -> Obj:
    metadata = {key: obj["metadata"][key] for key in KEPT_METADATA if key in obj["metadata"]}
    return {key: value for key, value in obj.items() if key != "status"} | {"metadata": metadata}
