"""The previews, actions and advice of a role, for the card and the text view.

Each function raises one of `errors.REFUSALS`. `by` is the name of the visitor's Kubernetes user.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict
from typing import Any

import orjson

from core.analysis import by_hand
from core.analysis.by_hand.advice import advise
from core.analysis.by_hand.model import Action
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import tr
from core.models import Cluster
from core.simulator.faults import NothingToDo
from core.terminal.kubectl.client import Client
from core.web.common.errors import BadRequest
from core.web.common.forms import ByHandForm, ManualRoleForm
from core.web.dashboard.actions import break_or_heal


def preview_fields(cluster: Cluster, data: Mapping[str, Any], *, by: str) -> dict[str, Any]:
    """Return what the field `action` would send, and what would follow."""
    view = ClusterView.of(cluster)
    with _as_bad_request():
        action = _action_in(view, data)
        found = by_hand.preview(view, action, _client_or_none(cluster, by))
    bodies = [each.body for each in found.requests if each.body]
    texts = [orjson.dumps(body, option=orjson.OPT_INDENT_2).decode() for body in bodies]
    return {
        "action": str(found.action),
        "lines": found.lines,
        "change": found.change,
        "body": "\n".join(texts),
        "outlook": str(found.outlook),
        "consequence": found.consequence,
        "gauges": [asdict(gauge) for gauge in found.gauges],
        "shortage": found.shortage,
    }


def perform_action(cluster: Cluster, data: Mapping[str, Any], *, by: str) -> str:
    """Send the requests of the field `action`, and return a message."""
    view = ClusterView.of(cluster)
    with _as_bad_request():
        return by_hand.perform(view, _action_in(view, data), Client.of(cluster, by))


def advice_context(cluster: Cluster, data: Mapping[str, Any]) -> dict[str, Any]:
    """Return what the real loop of the field `role` would do now."""
    role = role_in(data)
    view = ClusterView.of(cluster)
    _require_role(view, role)
    return {"advice": advise(view, role)}


def hand_back_all(cluster: Cluster, *, by: str) -> str:
    """Hand back every role, and return a message."""
    roles = ClusterView.of(cluster).manual_roles
    if not roles:
        raise NothingToDo(tr("you have not taken over a role"))
    for role in roles:
        break_or_heal(cluster, {"verb": "hand-back", "target": role.target}, by=by)
    return tr("you handed all roles back to Kubernetes")


def role_in(data: Mapping[str, Any]) -> ManualRole:
    """Return the role in the field `role`."""
    return ManualRole(ManualRoleForm.read(data)["role"])


def _action_in(view: ClusterView, data: Mapping[str, Any]) -> Action:
    action = by_hand.parse_action(ByHandForm.read(data)["action"])
    _require_role(view, by_hand.role_of(action))
    return action


def _client_or_none(cluster: Cluster, by: str) -> Client | None:
    """Return None while the API server is down. The preview then explains the outage."""
    try:
        return Client.of(cluster, by)
    except ApiError:
        return None


def _require_role(view: ClusterView, role: ManualRole) -> None:
    """Without this check, a preview or the advice could reveal a cause that an exercise hides."""
    if role not in view.manual_roles:
        raise NothingToDo(tr("take over {target} first", target=role.target))


@contextmanager
def _as_bad_request() -> Iterator[None]:
    try:
        yield
    except by_hand.BadAction as error:
        raise BadRequest(str(error)) from None
