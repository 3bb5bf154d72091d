"""The cluster that the home page shows live."""

from collections.abc import Iterable

from core.models import Cluster
from core.web.dashboard.views.cards import Card

DEMO = "demo"
NODES_MAX = 20  # a larger cluster would make the home page slow to open


def live_cluster(cards: Iterable[Card]) -> Cluster | None:
    """Choose the demo cluster, or else the newest.

    Showing a suspended cluster resumes it, so one with a chaos experiment on hold is left out.
    """
    suitable = [card.cluster for card in cards if len(card.status["nodes"]) <= NODES_MAX and not card.waits]
    return max(suitable, key=lambda cluster: (cluster.name == DEMO, cluster.pk), default=None)
