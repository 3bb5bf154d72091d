"""Undoes a student's response to an instructor's node fault in a copy of the cluster: a cordon, a drain or a taint.

Such a response is right while the node is down. The check runs without that fault, and would object to it.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request
from core.models import LabRun
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.attribution import authors
from core.teaching.attribution.teacher_faults import NODE_RECOVERY
from core.teaching.runs.teacher_undo import view_at
from core.teaching.scripts.virtual_cluster import VirtualCluster


@dataclass(slots=True)
class NodeResponse:
    """What the student added to a node after the instructor's fault began. `taints` are keys."""

    is_cordoned: bool = False
    taints: set[str] = field(default_factory=set)


def node_responses(run: LabRun, state: Checkpoint) -> dict[str, NodeResponse]:
    """Return the responses up to a checkpoint of the run's cluster, by the name of the node."""
    if not LabRun.objects.filter(pk=run.pk, has_teacher_faults=True).exists():
        return {}
    view = view_at(run, state)
    failed = _failure_times(view)
    responses: dict[str, NodeResponse] = {}
    for write in authors.student_writes_to(view, "nodes") if failed else ():
        name = write.name[2]
        if write.old is None or write.new is None or name not in failed or write.time < failed[name]:
            continue
        has_cordoned = _is_cordoned(write.new) and not _is_cordoned(write.old)
        added = _taint_keys(write.new) - _taint_keys(write.old)
        if has_cordoned or added:
            response = responses.setdefault(name, NodeResponse())
            response.is_cordoned |= has_cordoned
            response.taints |= added
    return responses


def without_responses(state: Checkpoint, responses: Mapping[str, NodeResponse]) -> Checkpoint:
    """Return the state in which the nodes accept Pods again. This runs in a child process."""
    with VirtualCluster.restore(state) as copy:
        for node in copy.all("nodes"):
            name = node["metadata"]["name"]
            if response := responses.get(name):
                taints = [taint for taint in node["spec"].get("taints") or () if taint["key"] not in response.taints]
                spec = {"taints": taints, "unschedulable": _is_cordoned(node) and not response.is_cordoned}
                copy.send([Request("patch", "nodes", "", name, body={"spec": spec}, patch_type=PatchType.MERGE)])
        copy.run(NODE_RECOVERY)
        return copy.state()


def _failure_times(view: ClusterView) -> dict[str, float]:
    """Return when the instructor first broke each node."""
    times: dict[str, float] = {}
    for override in authors.teacher_faults(view).faults.overrides:
        kind, _, name = override.effect.target.partition("/")
        if override.is_outage and kind == "node":
            times.setdefault(name, override.time)
    return times


def _is_cordoned(node: Obj) -> bool:
    return bool(node["spec"].get("unschedulable"))


def _taint_keys(node: Obj) -> set[str]:
    return {taint["key"] for taint in node["spec"].get("taints") or ()}
