"""The panel *Be the control plane*, and the role button in a component's panel."""

from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.manual_roles import ManualRole, role_at
from core.lib.language import tr
from core.simulator.faults.manual_roles import offers_manual_roles
from core.web.dashboard.inspect.panel import Act, Panel, well
from core.web.dashboard.inspect.role_words import WORDS


def by_hand(view: ClusterView, subject: str) -> Panel:
    """List the roles. `subject` is empty."""
    is_offered = offers_manual_roles(view.cluster)
    roles = list(ManualRole) if is_offered else view.manual_roles
    if is_offered:
        text = tr("Take over a component, and do its job yourself. Your decisions are real API requests.")
    else:
        text = tr("You cannot take over a component during this exercise.")
    return Panel(
        kick=tr("by hand"),
        title=tr("Be the control plane"),
        tone="ctl",
        why=well(text),
        rows={
            "roles": [(WORDS[role], _act(view, role), role in view.manual_roles) for role in roles],
            "has_several_roles": len(view.manual_roles) > 1,
            "is_offered": is_offered,
        },
    )


def free_roles(view: ClusterView) -> list[ManualRole]:
    """Return the roles that a user can take over now."""
    is_offered = not view.is_past and offers_manual_roles(view.cluster)
    return [role for role in ManualRole if is_offered and role not in view.manual_roles]


def role_offer(view: ClusterView, kind: str, subject: str) -> dict[str, Any]:
    """Return the variables for a panel's role button. The controller manager's lists the roles."""
    if kind == "controllers" and subject in ("", CONTROLLER_MANAGER):
        return {"offers_roles": bool(free_roles(view))}
    role = role_at(kind if kind == ManualRole.SCHEDULER else f"{kind}/{subject}")
    if role is None or not (role in view.manual_roles or role in free_roles(view)):
        return {}
    return {"role_act": _act(view, role)}


def _act(view: ClusterView, role: ManualRole) -> Act:
    if role in view.manual_roles:
        return Act("hand-back", role.target, label=tr("Hand it back"))
    return Act("take-over", role.target, label=tr("Take over"))
