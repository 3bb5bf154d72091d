"""The previews, actions and advice of a role, for the card and the text view.

Each function raises one of `errors.REFUSALS`. `by` is the name of the visitor's Kubernetes user.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import asdict
from typing import Any

import orjson
from django.db import DatabaseError

from core.analysis import by_hand
from core.analysis.by_hand.advice import advise
from core.analysis.by_hand.model import Action
from core.analysis.by_hand.patterns import pattern_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import tr
from core.models import Cluster
from core.models.team_roles import team_roles
from core.simulator.faults import NothingToDo
from core.terminal.kubectl.client import Client
from core.terminal.workstation import line_batches, user_log
from core.terminal.workstation.home import home_of_user
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor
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


def perform_action(cluster: Cluster, data: Mapping[str, Any], visitor: Visitor) -> str:
    """Send the requests of the field `action`, and return a message."""
    view = ClusterView.of(cluster)
    with _as_bad_request():
        action = _action_in(view, data)
        _require_own_role(visitor, by_hand.role_of(action))
        with _logged(view, action, visitor):
            return by_hand.perform(view, action, Client.of(cluster, visitor.name))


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


def _require_own_role(visitor: Visitor, role: ManualRole) -> None:
    team = team_roles(visitor.member)
    if team is not None and role not in team.own:
        message = tr("this is a job of {name}; ask them to do it, or take over the role", name=team.teammates[role])
        raise NothingToDo(message)


@contextmanager
def _logged(view: ClusterView, action: Action, visitor: Visitor) -> Iterator[None]:
    """Keep an instructor's action for the editor of exercises, unless it is refused."""
    if Permission.TEACH not in visitor.rights():
        yield
        return
    entry = user_log.card_entry(view.cluster, pattern_of(view, action))
    yield
    with suppress(DatabaseError):  # the action has succeeded, and the script will list its change
        home = home_of_user(visitor.user)
        line_batches.store(home)  # the terminal's earlier lines come first
        user_log.add_card_entry(view.cluster.pk, home, entry)


@contextmanager
def _as_bad_request() -> Iterator[None]:
    try:
        yield
    except by_hand.BadAction as error:
        raise BadRequest(str(error)) from None
