"""The checks behind `/healthz`, `/livez` and `/readyz`. Each returns an error message, or '' if it passes.

kube-apiserver has about forty checks, mostly for post-start hooks. This module has those that can fail here.
"""

from collections.abc import Callable

from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.responses import TEXT, Response, of_text
from core.lib.kube.health import API_SERVER_CHECKS, ETCD_CHECK_ERROR, report


def ping(entry: Entry) -> str:
    """The `ping` health check, which always passes."""
    return ""


def etcd(entry: Entry) -> str:
    """Fails if the API server reaches no member of a quorum."""
    return "" if entry.server.passes_etcd_check() else ETCD_CHECK_ERROR


def informer_sync(entry: Entry) -> str:
    """Fails until the watch cache has its first objects. As in Kubernetes, a later lag does not count."""
    return "" if entry.server.cache.revision else "the watch cache has not synced yet"


def bootstrap_roles(entry: Entry) -> str:
    """The health check for the default RBAC roles. It fails if the ClusterRole `cluster-admin` is missing."""
    found = entry.server.cache.get("clusterroles.rbac.authorization.k8s.io", "", "cluster-admin")
    return "" if found else "the ClusterRole cluster-admin is missing"


CHECKS: dict[str, Callable[[Entry], str]] = {
    "ping": ping,
    "etcd": etcd,
    "etcd-readiness": etcd,
    "informer-sync": informer_sync,
    "poststarthook/rbac/bootstrap-roles": bootstrap_roles,
}
ENDPOINTS = API_SERVER_CHECKS


def answer(entry: Entry, endpoint: str, check: str, verbose: bool, excluded: list[str]) -> Response | None:
    """Return the response of a health endpoint or of one of its checks, or None for an unknown check."""
    query = {"exclude": excluded, **({"verbose": []} if verbose else {})}
    found = report(ENDPOINTS, f"{endpoint}/{check}", query, lambda name: CHECKS[name](entry))
    if found is None:
        return None
    status, text = found
    if check and status == 200:
        return Response(status, text.encode(), TEXT)  # the real one has no X-Content-Type-Options header here
    return of_text(text, status)
