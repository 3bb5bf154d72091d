"""Determines the error that a client gets when it cannot connect to the API server."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from core.kubernetes.apiserver.load_balancer import running_servers
from core.lib.kube.controlplane import (
    API_ENDPOINT,
    APISERVER,
    CLIENT_ERROR,
    CLIENT_ERROR_SINCE,
    CURRENT_TIME,
    UNAUTHORIZED,
)
from core.lib.kube.errors import API_SERVER_DOWN, ApiError, NotConnected, Unavailable
from core.lib.kube.times import timestamp
from core.models import Cluster, Component, State

REFUSED = f"The connection to the server {API_ENDPOINT} was refused - did you specify the right host or port?"
FROZEN = "Unable to connect to the server: net/http: TLS handshake timeout"
HANDSHAKE = "tls: failed to verify certificate: {error}"
BAD_CERTIFICATE = "the certificate of this cluster's API server is not valid, so a real client would report: {error}"
BAD_AUTHORITY = "the API server of this cluster does not trust the CA of its clients; check its --client-ca-file"


def outage_error(cluster: Cluster, now: Callable[[Cluster], float]) -> ApiError:
    """Return the error for a request to a cluster whose API is down."""
    if not cluster.is_kubeadm:
        return Unavailable(API_SERVER_DOWN)
    rows = Component.objects.filter(cluster=cluster, kind=APISERVER)
    rejected = [row for row in rows if row.settings.get(CLIENT_ERROR)]
    if not rejected:
        return NotConnected(API_SERVER_DOWN, FROZEN if any(row.state == State.PAUSED for row in rows) else REFUSED)
    if rejected[0].settings[CLIENT_ERROR] == UNAUTHORIZED:
        return NotConnected(BAD_AUTHORITY, f"error: You must be logged in to the server ({UNAUTHORIZED})")
    return _bad_certificate(handshake_error(rejected, now(cluster)))


def verify_certificate(cluster: Cluster, now: Callable[[Cluster], float]) -> None:
    """Raise NotConnected if the API serves its open connections, but a new client rejects its certificate."""
    if cluster.is_kubeadm and (error := handshake_error(running_servers(cluster.pk), now(cluster))):
        raise _bad_certificate(error)


def handshake_error(servers: Sequence[Component], now: float) -> str:
    """Return why a client rejects the certificate of the first of these servers, or an empty string."""
    error = servers[0].settings.get(CLIENT_ERROR) if servers else None
    return HANDSHAKE.format(error=str(error).replace(CURRENT_TIME, timestamp(now))) if error else ""


def rejecting_kubelets(servers: Sequence[Component], rows: Mapping[str, Component], now: float) -> dict[str, str]:
    """Return, by node, the error of each kubelet that has started since the API's certificate became invalid."""
    if not (error := handshake_error(servers, now)):
        return {}
    since = max(row.settings.get(CLIENT_ERROR_SINCE, 0) for row in servers)
    return {row.node: error for row in rows.values() if row.kind in ("kubelet", "node") and row.since >= since}


def serving_row(cluster: Cluster) -> Component | None:
    """Return the API server that the load balancer prefers."""
    return next(iter(running_servers(cluster.pk)), None)


def serving_settings(cluster: Cluster) -> dict[str, Any] | None:
    """Return the settings of that API server."""
    first = serving_row(cluster)
    return None if first is None else dict(first.settings)


def _bad_certificate(error: str) -> NotConnected:
    return NotConnected(BAD_CERTIFICATE.format(error=error), f"Unable to connect to the server: {error}")
