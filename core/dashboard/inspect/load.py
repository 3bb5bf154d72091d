"""Requests that are simulated for a Service: how many, and the buttons that turn them up and off."""

from core.dashboard.inspect.panel import Act
from core.kube.objects import Key
from core.kube.rates import parse_rate, rate_at
from core.language import tr
from core.models import LOAD
from core.readmodel.cluster_view import ClusterView

FIRST = 20  # requests a second that the first click makes
FACTOR = 5  # by which the next ones turn them up


def load_of(moment: ClusterView, service: Key) -> int:
    """Requests a second."""
    rows = (row for row in moment.status["faults"] if (row["kind"], row["target"]) == (LOAD, _target(service)))
    return sum(round(rate_at(parse_rate(row["peer"]), moment.now - row["since"])) for row in rows)


def load_acts(service: Key, requests: int) -> tuple[Act, ...]:
    """`requests`: how many come now."""
    more = requests * FACTOR or FIRST
    up = Act("load", _target(service), str(more), tr("Simulate {count} requests/s", count=more))
    return (up, Act("unload", _target(service), "", tr("Stop requests"))) if requests else (up,)


def _target(service: Key) -> str:
    return f"service/{service}"
