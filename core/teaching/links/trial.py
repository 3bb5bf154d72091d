"""Writes a cluster's description, and opens it once to compare both clusters. It runs as a job.

What the new cluster refuses is removed from the description, so that a copied link always opens.
"""

from collections.abc import Collection
from dataclasses import dataclass
from math import ceil

from core.analysis.incidents.detection import detect
from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.scheduler.placement import placement_key
from core.lib.confidential import Value
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.models import State
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.jobs.work import metered
from core.teaching.expressions.cel_context import mark
from core.teaching.history_scripts.original import Original, StoppedCluster
from core.teaching.history_scripts.user_objects import UserObjects
from core.teaching.links.comparison import Contents, contents_of, differences
from core.teaching.links.description import parse_description
from core.teaching.links.draft import Draft, draft_of
from core.teaching.links.setup import WORK_MAX, before_script
from core.teaching.scripts import jobs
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
    """A description. `missing` are the problems that it does not repeat, and `added` those that only it has.

    `differences` are those of the objects and the undone work. Show them and `omitted` with `translate_noted`.
    """

    text: str
    omitted: list[str]
    missing: list[str]
    added: list[str]
    differences: list[str]


def warm_up() -> None:
    """In the job server. Its children also inherit this module's imports, which include all of Why?."""
    jobs.warm_up()


def copy_of(original: Original, view: str = "", values: Collection[Value] = ()) -> Copy:
    """`values` are the confidential ones that the state can lack, such as deleted Secrets'. Raises ScriptFailed."""
    state, history = original
    try:
        with StoppedCluster.restore(state) as cluster:
            draft = draft_of(cluster, history, view, values)
            objects, seen = UserObjects.of(cluster, history), _view_of(cluster)
            problems, contents = _problems_of(seen), contents_of(cluster, seen, objects, draft.scope)
        failing = {key for key, problem in problems.items() if problem.warn_at <= state.time}
        result, _ = metered(TRIAL_WORK, _try, draft, failing, objects)
    except BadCluster as error:
        raise ScriptFailed(str(error)) from None
    if result is None:
        raise ScriptFailed(TOO_COSTLY)
    link_problems, link_contents = result
    missing = [problem.text for key, problem in problems.items() if key in failing and key not in link_problems]
    added = [problem.text for key, problem in link_problems.items() if key not in problems]
    return Copy(
        draft.as_text(), draft.omitted, missing, added, differences(contents, link_contents, draft.placeholders)
    )


def _view_of(cluster: VirtualCluster) -> ClusterView:
    cluster.cluster.reread()
    return ClusterView.bare(cluster.cluster, cluster.now())  # `look` would read the journal up to another time


def _problems_of(view: ClusterView) -> Problems:
    """Return the problems by their subject and fault. A workload stands for a Pod that has a generated name."""
    found: Problems = {}
    for problem in detect(view):
        kind, _, key = problem.subject.partition("/")
        pod = view.objects.get("pods", *key.split("/")) if kind == "pod" and key.count("/") == 1 else None
        found.setdefault((f"pod/{placement_key(pod)}" if pod else problem.subject, problem.fault), problem)
    return found


def _try(draft: Draft, expected: set[tuple[str, str]], objects: UserObjects) -> tuple[Problems, Contents]:
    """Correct the draft, and return the problems and the contents of its cluster."""
    description = parse_description(draft.as_text())

    def remove(obj: Obj, error: ApiError) -> None:
        draft.remove(obj)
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
        cluster.save()
        view = _view_of(cluster)
        problems = _problems_of(view)
        due = [each.warn_at for key, each in problems.items() if key in expected]
        if wait := max((ceil(time - cluster.now()) for time in due if 0 < time - cluster.now() < WAIT_MAX), default=0):
            cluster.run(wait)
            cluster.save()
            draft.commands.append(f"run {wait}s")
            view = _view_of(cluster)
            problems = _problems_of(view)
        failing = {key: each for key, each in problems.items() if each.warn_at <= cluster.now()}
        return failing, contents_of(cluster, view, objects, draft.scope)


def _is_stopped_already(cluster: VirtualCluster, command: str) -> bool:
    """An earlier command, such as the edit of a file, can be what stopped a component."""
    verb, _, target = command.partition(" ")
    part = cluster.look().parts.get(target) if verb == "kill" else None
    return part is not None and part.state == State.STOPPED
