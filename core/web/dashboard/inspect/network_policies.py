"""The Pods that a NetworkPolicy selects, and the policies that select a Pod, as the network decides it."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.policy_rules import selected_pods
from core.analysis.why.subjects import address_of
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of
from core.lib.language import tr
from core.linux.network.objects import POLICIES
from core.linux.network.policy import FIELDS, isolates, selects_pod
from core.linux.network.reachability import peer_of

ROWS_MAX = 60


class SelectionRow(NamedTuple):
    """A link to a Pod or a policy, and the directions in which the policy isolates the Pod."""

    subject: str
    name: str
    effect: str


class Selection(NamedTuple):
    """A section of a panel. `more` counts the rows that it leaves out."""

    title: str
    rows: list[SelectionRow]
    more: int


def pods_of_policy(view: ClusterView, policy: Obj) -> Selection:
    """Return the section of a policy's panel."""
    pods = selected_pods(view, policy)
    return _selection(tr("Selected Pods"), [_row("pods", pod, _effect(policy, pod)) for pod in pods])


def policies_of_pod(view: ClusterView, pod: Obj) -> Selection | None:
    """Return the section of a Pod's panel, or None if its namespace has no policy."""
    nearby = view.objects.all(POLICIES, key_of(pod).namespace)
    if not nearby:
        return None
    policies = unreadable.select(lambda policy: selects_pod(policy, pod), nearby)
    rows = [_row(POLICIES, policy, _effect(policy, pod)) for policy in policies]
    return _selection(tr("NetworkPolicies that select it"), rows)


def _selection(title: str, rows: list[SelectionRow]) -> Selection:
    return Selection(title, rows[:ROWS_MAX], len(rows[ROWS_MAX:]))


def _row(resource: str, obj: Obj, effect: str) -> SelectionRow:
    return SelectionRow(address_of(resource, key_of(obj)), key_of(obj).name, effect)


def _effect(policy: Obj, pod: Obj) -> str:
    if peer_of(pod).pod is None:
        return tr("no effect on the host network")
    return ", ".join(direction for direction in FIELDS if isolates(policy, direction, pod))
