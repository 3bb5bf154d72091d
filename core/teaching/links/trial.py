"""Writes a cluster's description, and opens it once to compare the problems of both clusters. It runs as a job.

What the new cluster refuses is removed from the description, so that a copied link always opens.
"""

from collections.abc import Collection
from dataclasses import dataclass
from math import ceil

from core.analysis.incidents.detection import detect
from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.journal.events import FailuresCounted, Intervened, RequestsCounted
from core.kubernetes.scheduler.placement import placement_key
from core.lib.confidential import Value
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.models import Cluster, State
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, with_recent_events
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.jobs.runner import state_of
from core.simulator.jobs.work import metered
from core.teaching.expressions.cel_context import mark
from core.teaching.links.description import parse_description
from core.teaching.links.draft import Draft, draft_of
from core.teaching.links.setup import WORK_MAX, before_script
from core.teaching.scripts.actions import ActionContext
from core.teaching.scripts.virtual_cluster import START, ScriptFailed, VirtualCluster

WAIT_MAX = 600  # cluster seconds for which a problem can be only progressing
SHOWN_MAX = 120  # characters of a command or an error
TRIAL_WORK = WORK_MAX * 9 // 10  # another start time changes the work a little

TOO_COSTLY = noted("a link would take too much processor time to create this cluster")
NO_OBJECT = noted("{kind} {name}, which a new cluster rejects: {error}")
NO_COMMAND = noted("This command, which fails in a new cluster: {command}")

Problems = dict[tuple[str, str], Problem]


@dataclass(frozen=True, slots=True)
class Copy:
    """A description. `missing` are the problems that it does not repeat, and `added` those that only it has."""

    text: str
    omitted: list[str]
    missing: list[str]
    added: list[str]


def state_for_copy(cluster: Cluster, now: float | None = None) -> Checkpoint:
    """Return the cluster's state, with the part of its journal that shows which requests and calls fail."""
    kinds = (RequestsCounted.kind, FailuresCounted.kind, Intervened.kind)
    return with_recent_events(state_of(cluster, now), kinds, SERIES_SECONDS)


def copy_of(state: Checkpoint, view: str = "", values: Collection[Value] = ()) -> Copy:
    """`values` are the confidential ones that `state` can lack, such as those of deleted Secrets. Raises ScriptFailed."""
    try:
        with VirtualCluster.restore(state) as cluster:
            draft, original = draft_of(cluster, view, values), _problems_of(cluster)
        failing = {key for key, problem in original.items() if problem.warn_at <= state.time}
        result, _ = metered(TRIAL_WORK, _try, draft, failing)
    except BadCluster as error:
        raise ScriptFailed(str(error)) from None
    if result is None:
        raise ScriptFailed(TOO_COSTLY)
    missing = [problem.text for key, problem in original.items() if key in failing and key not in result]
    added = [problem.text for key, problem in result.items() if key not in original]
    return Copy(draft.as_text(), draft.omitted, missing, added)


def _problems_of(cluster: VirtualCluster) -> Problems:
    """Return the problems by their subject and fault. A workload stands for a Pod that has a generated name."""
    cluster.cluster.reread()
    view = ClusterView.bare(cluster.cluster, cluster.now())  # `look` would read the journal up to another time
    found: Problems = {}
    for problem in detect(view):
        kind, _, key = problem.subject.partition("/")
        pod = view.objects.get("pods", *key.split("/")) if kind == "pod" and key.count("/") == 1 else None
        found.setdefault((f"pod/{placement_key(pod)}" if pod else problem.subject, problem.fault), problem)
    return found


def _try(draft: Draft, expected: set[tuple[str, str]]) -> Problems:
    """Correct the draft, and return what fails in its cluster."""
    description = parse_description(draft.as_text())

    def remove(obj: Obj, error: ApiError) -> None:
        draft.objects = [each for each in draft.objects if _identity(each) != _identity(obj)]
        message = error.message[:SHOWN_MAX]
        draft.omitted.append(NO_OBJECT.format(kind=obj["kind"], name=obj["metadata"]["name"], error=message))

    with before_script(description, START, remove) as cluster:
        context = ActionContext(cluster, mark(cluster.look()), {})
        draft.commands = []
        for exchange in description.script.commands:
            if _is_stopped_already(cluster, exchange.command):
                continue
            if cluster.perform(exchange, context).status:
                draft.omitted.append(NO_COMMAND.format(command=exchange.command[:SHOWN_MAX]))
            else:
                draft.commands.append(exchange.command)
        due = [each.warn_at for key, each in _problems_of(cluster).items() if key in expected]
        if wait := max((ceil(time - cluster.now()) for time in due if 0 < time - cluster.now() < WAIT_MAX), default=0):
            cluster.run(wait)
            draft.commands.append(f"run {wait}s")
        return {key: each for key, each in _problems_of(cluster).items() if each.warn_at <= cluster.now()}


def _identity(obj: Obj) -> tuple[str, str, str]:
    return obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"]


def _is_stopped_already(cluster: VirtualCluster, command: str) -> bool:
    """An earlier command, such as the edit of a file, can be what stopped a component."""
    verb, _, target = command.partition(" ")
    part = cluster.look().parts.get(target) if verb == "kill" else None
    return part is not None and part.state == State.STOPPED
