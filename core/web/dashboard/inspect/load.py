"""Requests that are simulated for a Service: how many, and the buttons that turn them up and off."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.request_paths import injected_rate
from core.lib.kube.objects import Key
from core.lib.language import tr
from core.web.dashboard.inspect.panel import Act

FIRST = 20  # requests a second that the first click makes
FACTOR = 5  # by which the next ones turn them up


def load_of(view: ClusterView, service: Key) -> int:
    """Requests a second."""
    return injected_rate(view, _target(service))


def load_acts(service: Key, requests: int) -> tuple[Act, ...]:
    """`requests`: how many come now."""
    more = requests * FACTOR or FIRST
    up = Act("load", _target(service), str(more), tr("Simulate {count} requests/s", count=more))
    return (up, Act("unload", _target(service), "", tr("Stop requests"))) if requests else (up,)


def _target(service: Key) -> str:
    return f"service/{service}"
