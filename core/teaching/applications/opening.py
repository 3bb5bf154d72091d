"""Creates a running cluster from manifests."""

from collections.abc import Callable

from django.urls import reverse

from core.analysis.resilience.baseline.deployment import plan_for
from core.analysis.resilience.manifests import Manifests
from core.analysis.resilience.results import Options
from core.models import Cluster
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.jobs.protocol import Requester
from core.web.dashboard import gallery

NAME = "application"


def open_application(
    manifests: Manifests, *, name: str = "", requester: Requester, on_progress: Callable[[str], None] | None = None
) -> Cluster:
    """Create and start the cluster. If that fails, none remains. Raises BadInput, BadCluster.

    `on_progress` gets sentences in English, for `translate_noted`.
    """
    plan, nodes = plan_for(manifests, Options())
    objects = tuple(each.obj for each in plan.documents)
    return gallery.begin(Beginning(3, nodes.count, "classroom", objects), name or gallery.free_name(NAME))


def page_of(cluster: Cluster) -> str:
    """Return the address of the Application view of an imported cluster."""
    return f"{reverse('stage', args=[cluster.name])}?level=application"
