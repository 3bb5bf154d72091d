"""The node lifecycle controller's job by hand: mark a silent node and its Pods, and taint it.

A node that has missed a heartbeat is an item before it is a gap, because you can act before its
grace period ends.
"""

from collections.abc import Iterable, Iterator

from core.analysis.by_hand import node_consequences
from core.analysis.by_hand.model import Action, BadAction, Choice, Verb, Work, WorkItem
from core.analysis.by_hand.node_consequences import is_silent
from core.analysis.by_hand.plans import Plan, Planner, find, pods_on
from core.analysis.gaps import Gap, Reason
from core.analysis.gaps.nodes import Taints, grace_end, last_heartbeat, managed_taints
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.client.calls import update_request
from core.kubernetes.controllers.nodes import nodelifecycle
from core.kubernetes.controllers.nodes.nodelifecycle import Taint
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.taints import NO_EXECUTE, NO_SCHEDULE, UNREACHABLE, taints_of
from core.lib.language import marked, tr, trn

UNREACHABLE_TAINTS = (Taint(UNREACHABLE, NO_SCHEDULE), Taint(UNREACHABLE, NO_EXECUTE))
TAINT_LABELS = {
    Verb.TAINT_NODE: marked("Add taint {taint}"),
    Verb.UNTAINT_NODE: marked("Remove taint {taint}"),
}


def work(view: ClusterView, gaps: list[Gap]) -> Work:
    """Return an item for each node that has a gap or is silent."""
    nodes, gap_of = view.objects.all("nodes"), {gap.node: gap for gap in gaps}
    taints = managed_taints(nodes)
    items: list[WorkItem] = []
    others: list[WorkItem] = []
    for node in nodes:
        name = key_of(node).name
        gap = gap_of.get(name)
        is_overdue = gap is not None and gap.reason is Reason.HEARTBEAT
        if is_overdue or (readiness(node) != "Unknown" and is_silent(view, node)):
            items.append(_silent_item(view, node, gap))
        elif gap is not None:
            items.append(_outdated_item(view, node, taints[name], gap))
        else:
            others.append(_settled_item(node, taints[name]))
    return Work(ManualRole.NODE_LIFECYCLE, tuple(items), tuple(others))


def _silent_item(view: ClusterView, node: Obj, gap: Gap | None) -> WorkItem:
    name = key_of(node).name
    return WorkItem(
        subject=f"node/{name}",
        title=name,
        detail=tr("sends no heartbeats"),
        choices=(_mark_unknown_choice(name),),
        gap=gap,
        since=last_heartbeat(view.objects, node),
        due=grace_end(view.objects, node),
    )


def _outdated_item(view: ClusterView, node: Obj, taints: Taints, gap: Gap) -> WorkItem:
    name = key_of(node).name
    missing, stale = taints.desired - taints.actual, taints.actual - taints.desired
    choices = list(_taint_choices(name, missing, stale))
    if pods := nodelifecycle.pods_to_mark(node, pods_on(view, name)):
        label = trn("Mark {count} Pod as not ready", "Mark {count} Pods as not ready", len(pods))
        choices.insert(0, Choice(Action(Verb.MARK_PODS_NOT_READY, name), label))
    is_back = readiness(node) == "True" and not missing
    detail = tr("ready, but still tainted") if is_back else _state(node)
    return WorkItem(
        subject=f"node/{name}",
        title=name,
        detail=detail,
        choices=tuple(choices),
        gap=gap,
    )


def _settled_item(node: Obj, taints: Taints) -> WorkItem:
    name = key_of(node).name
    choices = [] if readiness(node) == "Unknown" else [_mark_unknown_choice(name)]
    choices += _taint_choices(name, set(UNREACHABLE_TAINTS) - taints.actual, taints.actual)
    return WorkItem(subject=f"node/{name}", title=name, detail=_state(node), choices=tuple(choices))


def _state(node: Obj) -> str:
    if readiness(node) == "Unknown":
        return tr("marked as Unknown")
    if readiness(node) != "True":
        return tr("not ready")
    reasons = [taint.key.rpartition("/")[2] for taint in nodelifecycle.desired_taints(node)]
    return tr("ready, but {reasons}", reasons=", ".join(reasons)) if reasons else tr("ready")


def _mark_unknown_choice(name: str) -> Choice:
    return Choice(Action(Verb.MARK_NODE_UNKNOWN, name), tr("Mark as Unknown"))


def _taint_choices(name: str, added: Iterable[Taint], removed: Iterable[Taint]) -> Iterator[Choice]:
    """NoSchedule comes before NoExecute. The label omits the usual key, `unreachable`."""
    for verb, taints in ((Verb.TAINT_NODE, added), (Verb.UNTAINT_NODE, removed)):
        for key, effect in sorted(taints, reverse=True):
            short = effect if key == UNREACHABLE else f"{key.rpartition('/')[2]}:{effect}"
            label = tr(TAINT_LABELS[verb], taint=short)
            yield Choice(Action(verb, name, f"{key}:{effect}"), label)


def _mark_unknown(view: ClusterView, action: Action) -> Plan:
    node = find(view, "nodes", action.subject)
    if readiness(node) == "Unknown":
        raise BadAction(tr("{node} is already marked as Unknown.", node=action.subject))
    unknown = nodelifecycle.with_unknown_conditions(node, view.now)
    return Plan(
        requests=[update_request("nodes", unknown, "status")],
        change="Ready: Unknown",
        consequence=node_consequences.of_unknown(view, node),
        done=tr("You marked {node} as Unknown.", node=action.subject),
    )


def _mark_pods(view: ClusterView, action: Action) -> Plan:
    """On a node that is still ready, this marks the Pods as if the node had failed now."""
    node = find(view, "nodes", action.subject)
    is_ready = readiness(node) == "True"
    failed = nodelifecycle.with_unknown_conditions(node, view.now) if is_ready else node
    pods = nodelifecycle.pods_to_mark(failed, pods_on(view, action.subject))
    if not pods:
        raise BadAction(tr("{node} has no ready Pod to mark.", node=action.subject))
    return Plan(
        requests=[nodelifecycle.not_ready_request(pod, view.now) for pod in pods],
        change="Ready: False",
        consequence=node_consequences.of_unready_pods(view, node),
        done=trn(
            "You marked {count} Pod as not ready.",
            "You marked {count} Pods as not ready.",
            len(pods),
        ),
    )


def _taint(view: ClusterView, action: Action) -> Plan:
    node, taint = find(view, "nodes", action.subject), _taint_of(action)
    return Plan(
        requests=[nodelifecycle.taints_patch(node, [*taints_of(node), taint.to_json(view.now)])],
        change=f"taints: {action.argument}",
        consequence=node_consequences.of_taint(view, node, taint),
        done=tr("You tainted {node}.", node=action.subject),
    )


def _untaint(view: ClusterView, action: Action) -> Plan:
    node, taint = find(view, "nodes", action.subject), _taint_of(action)
    kept = [each for each in taints_of(node) if (each["key"], each["effect"]) != taint]
    if kept == taints_of(node):
        raise BadAction(tr("{node} does not have this taint.", node=action.subject))
    return Plan(
        requests=[nodelifecycle.taints_patch(node, kept)],
        change=f"taints: -{action.argument}",
        consequence=node_consequences.of_removal(view, node, taint, kept),
        done=tr("You removed a taint from {node}.", node=action.subject),
    )


def _taint_of(action: Action) -> Taint:
    key, _, effect = action.argument.partition(":")
    if not nodelifecycle.is_managed({"key": key, "effect": effect}):
        example = ":".join(UNREACHABLE_TAINTS[0])
        raise BadAction(
            tr("This controller manages only built-in taints, such as {taint}.", taint=example),
        )
    return Taint(key, effect)


PLANNERS: dict[Verb, Planner] = {
    Verb.MARK_NODE_UNKNOWN: _mark_unknown,
    Verb.MARK_PODS_NOT_READY: _mark_pods,
    Verb.TAINT_NODE: _taint,
    Verb.UNTAINT_NODE: _untaint,
}
