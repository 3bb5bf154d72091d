"""APIServices that name a Service: whether they are available, and how discovery reports those that are not."""

from collections.abc import Iterable

from core.lib.kube.consumption import METRICS
from core.lib.kube.objects import Obj, condition

AVAILABLE = "Available"
METRICS_SERVICE = f"v1beta1.{METRICS}"
LOCAL = ("Local", "Local APIServices are always available")
NOT_PROXIED = f"cluster-viz: the simulator passes no requests to an extension API server, and serves only {METRICS}"

GroupVersion = tuple[str, str]


def is_available(api_service: Obj) -> bool:
    """Return whether the last check of an APIService has passed."""
    return (condition(api_service, AVAILABLE) or {}).get("status") == "True"


def stale_versions(api_services: Iterable[Obj]) -> tuple[GroupVersion, ...]:
    """Return the group versions whose resources clients cannot discover."""
    specs = (each["spec"] for each in api_services if each["spec"].get("service") and not is_available(each))
    return tuple(sorted((spec.get("group", ""), spec["version"]) for spec in specs))


def discovery_error(stale: Iterable[GroupVersion]) -> str:
    """Return client-go's error for these group versions."""
    failures = (f"{group}/{version}: stale GroupVersion discovery: {group}/{version}" for group, version in stale)
    return f"unable to retrieve the complete list of server APIs: {', '.join(failures)}"
