"""Decides who may open each panel, and what read-only visitors see of the cluster."""

from collections.abc import Mapping

from django.conf import settings

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secret_filter import SecretFilter
from core.lib.language import marked, tr
from core.web.common.access.rights import LOOKS_ON, Permission
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.inspect.registry import COMMANDS, FILES

NOT_FOR_ALL: Mapping[str, tuple[Permission, str]] = {
    **dict.fromkeys((*COMMANDS, "call"), (Permission.WORK, LOOKS_ON)),
    "values": (Permission.WORK, marked("you need permission to change this cluster to see the values of Secrets")),
    **dict.fromkeys(
        FILES,
        (Permission.WORK, marked("you need permission to change this cluster to see the files of its containers")),
    ),
    "workers": (
        Permission.WORK,
        marked("you need permission to change this cluster to see its worker processes"),
    ),
    "sharing": (Permission.KEEP, marked("you do not have permission to share this cluster")),
}
"""Panels that not everybody may open who may look: what one needs to be allowed, and what others see."""


def why_not(kind: str, rights: frozenset[Permission]) -> str:
    """Why a panel is not for who has these rights; nothing if it is."""
    if kind in ("sharing", "workers") and kind not in settings.FEATURES:
        return tr("this panel needs an installation of cluster-viz")
    needed, words = NOT_FOR_ALL.get(kind, (Permission.LOOK, ""))
    return "" if needed in rights else tr(words)


def as_seen(view: ClusterView, rights: frozenset[Permission]) -> ClusterView:
    """Return the view without the data that the visitor may not read."""
    if Permission.WORK in rights:
        return view
    return read_only_view(view)


def filter_for(cluster_id: int, rights: frozenset[Permission]) -> SecretFilter | None:
    """Return the filter for data that does not come from a view, or None if the visitor needs none."""
    if Permission.WORK in rights:
        return None
    return SecretFilter(cluster_id)
