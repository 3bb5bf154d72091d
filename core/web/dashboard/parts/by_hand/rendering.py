"""Renders the card as a part of the diagram."""

from django.template.loader import render_to_string

from core.analysis.readmodel.cluster_view import ClusterView
from core.models.team_roles import TeamRoles
from core.web.dashboard.parts.by_hand.card import card_of


def card_html(
    view: ClusterView,
    role: str,
    *,
    may_act: bool = False,
    known_version: str = "",
    team: TeamRoles | None = None,
) -> str:
    """Render a role's card. Return an empty string if it still has the `known_version`."""
    card = card_of(view, role, may_act=may_act, team=team)
    if card is None:
        return render_to_string("dashboard/by_hand/no_role.html")
    version = card.version
    if version == known_version and not view.is_past:
        return ""
    context = {"card": card, "version": version, "cluster": view.cluster}
    return render_to_string("dashboard/by_hand/card.html", context)
