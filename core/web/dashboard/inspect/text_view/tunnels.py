"""Selects the tunnels of `kubectl port-forward` for the text view, as static/js/model/tunnels.js does for the diagram."""

from core.analysis.incidents.deadlines import created
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import PortForwarded, Tunnel
from core.lib.kube.objects import Key

CLOSED_SECONDS = 30


def tunnels(view: ClusterView) -> list[Tunnel]:
    """Return the open tunnels, and one that has just closed, if their Pods still exist."""
    return [
        each
        for past in view.journal(PortForwarded, most=1)
        for each in past.event.tunnels
        if (each.state == "open" or past.age < CLOSED_SECONDS) and _has_pod(view, each)
    ]


def _has_pod(view: ClusterView, tunnel: Tunnel) -> bool:
    pod = view.objects.get("pods", *Key.parse(tunnel.pod))
    return pod is not None and created(pod) <= tunnel.opened_at
