"""What a client gets while no API server of the cluster serves."""

from collections.abc import Callable
from typing import Any

from core.kube.controlplane import API_ENDPOINT, APISERVER, CLIENT_ERROR, CURRENT_TIME, UNAUTHORIZED, node_of, number_of
from core.kube.errors import API_SERVER_DOWN, ApiError, NotConnected, Unavailable
from core.kube.times import timestamp
from core.models import Cluster, Component, State

REFUSED = f"The connection to the server {API_ENDPOINT} was refused - did you specify the right host or port?"
HANDSHAKE = "tls: failed to verify certificate: {error}"
BAD_CERTIFICATE = "the certificate of this cluster's API server is not valid, so a real client would report: {error}"
BAD_AUTHORITY = "the API server of this cluster does not trust the CA of its clients; check its --client-ca-file"


def outage_error(cluster: Cluster, now: Callable[[Cluster], float]) -> ApiError:
    """Return the error for a request to a cluster whose API is down."""
    if not cluster.is_kubeadm:
        return Unavailable(API_SERVER_DOWN)
    rows = Component.objects.filter(cluster=cluster, kind=APISERVER)
    error = next((str(row.settings[CLIENT_ERROR]) for row in rows if row.settings.get(CLIENT_ERROR)), "")
    if not error:
        return NotConnected(API_SERVER_DOWN, REFUSED)
    if error == UNAUTHORIZED:
        return NotConnected(BAD_AUTHORITY, f"error: You must be logged in to the server ({UNAUTHORIZED})")
    error = HANDSHAKE.format(error=error.replace(CURRENT_TIME, timestamp(now(cluster))))
    return NotConnected(BAD_CERTIFICATE.format(error=error), f"Unable to connect to the server: {error}")


def serving_row(cluster: Cluster) -> Component | None:
    """Return the API server that the load balancer uses: the first that runs."""
    rows = Component.objects.filter(cluster=cluster, kind=APISERVER, state=State.RUNNING)
    return min(rows, key=lambda row: number_of(node_of(row.target)), default=None)


def serving_settings(cluster: Cluster) -> dict[str, Any] | None:
    """Return the settings of that API server."""
    first = serving_row(cluster)
    return None if first is None else dict(first.settings)
