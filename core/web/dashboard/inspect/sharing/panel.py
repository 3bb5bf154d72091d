"""The panel behind the button Share."""

from django.conf import settings

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import marked, tr
from core.models import ViewLink
from core.web.common.access.links import key_of
from core.web.dashboard.inspect.panel import Panel, well

ALONE = marked("Who can view this cluster? Only users who can change it, until you create a link.")
SHARED = marked(
    "Who can view this cluster? Anyone with this link, without logging in. Viewers see the dashboard, "
    "its panels and its history. They cannot change anything or see the values of Secrets."
)
HERE_ONLY = marked(
    "The server accepts only local connections, so this link works only on this computer. To make the "
    "server reachable on your network, see Deployment in the manual."
)


def sharing(view: ClusterView, subject: str) -> Panel:
    """There is one; `subject` is empty."""
    link = ViewLink.objects.filter(cluster=view.cluster).first()
    return Panel(
        kick=tr("sharing"),
        title=tr("Read-only link"),
        tone="api",
        why=well(tr(ALONE if link is None else SHARED)),
        notes=() if settings.IS_SHARED or link is None else (tr(HERE_ONLY),),
        rows={"link": link, "key": link and key_of(link.door), "embed_origins": settings.PUBLIC.embed_origins},
    )
