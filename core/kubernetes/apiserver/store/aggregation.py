"""What the stored APIServices change about discovery and requests."""

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.addons import METRICS_SERVER
from core.lib.kube.apiservices import METRICS_SERVICE, NOT_PROXIED, GroupVersion, stale_versions
from core.lib.kube.errors import CANNOT_SERVE, ApiError
from core.lib.kube.resources import API_SERVICES
from core.models import Cluster


class ExtensionUnavailable(ApiError):
    """The API server runs, but the server of an APIService does not respond."""

    code, reason = 503, "ServiceUnavailable"


def missing_addons(cluster: Cluster, cache: WatchCache) -> tuple[str, ...]:
    """Return the add-ons that a cluster was created without, except for a metrics-server that is registered now."""
    cache.catch_up()
    is_registered = cache.get(API_SERVICES, "", METRICS_SERVICE) is not None
    return tuple(each for each in cluster.missing_addons if each != METRICS_SERVER or not is_registered)


def stale(cache: WatchCache) -> tuple[GroupVersion, ...]:
    """Return the group versions whose APIService is not available."""
    return stale_versions(cache.all(API_SERVICES))


def check_served(cache: WatchCache, group: str, version: str) -> None:
    """Raise ExtensionUnavailable if a group version belongs to a Service, and the request cannot be served."""
    name = f"{version}.{group}"
    found = cache.get(API_SERVICES, "", name)
    if found is None or not found["spec"].get("service"):
        return
    if stale_versions([found]):
        raise ExtensionUnavailable(CANNOT_SERVE)
    if name != METRICS_SERVICE:
        raise ExtensionUnavailable(NOT_PROXIED)
