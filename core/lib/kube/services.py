"""Facts about a Service that several packages need."""

from core.lib.kube.objects import Obj

HEADLESS = "None"  # the `clusterIP` of a headless Service


def has_virtual_ip(service: Obj) -> bool:
    """Return whether the Service has a cluster IP. Headless and ExternalName Services have none."""
    return (service.get("spec") or {}).get("clusterIP", "") not in ("", HEADLESS)
