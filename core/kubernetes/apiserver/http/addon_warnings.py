"""Tells a user's own kubectl about the add-ons that it may lack.

kubectl refuses an unknown kind by itself, and never sends its name. The only sign is that it lists the
CustomResourceDefinitions while it validates a manifest whose API group has no schema.
"""

from core.lib.chaos_mesh.kinds import RESOURCES as CHAOS_RESOURCES
from core.lib.chaos_mesh.kinds import SCHEDULE
from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.registry import Registry
from core.lib.kube.requests import Request
from core.lib.kube.resources import CRDS

VALIDATING_COMMANDS = ("kubectl apply", "kubectl create", "kubectl replace")
ADDONS = {
    # one of its resources → its file
    GATEWAYS: "/usr/share/addons/gateway-api.yaml",
    CHAOS_RESOURCES[SCHEDULE]: "/usr/share/addons/chaos-mesh.yaml",
}
INSTALL = "cluster-viz: if a kind belongs to an add-on, first apply its file in the dashboard's terminal: {files}"


def addon_warnings(request: Request, registry: Registry) -> list[str]:
    """Return a warning that names the add-ons that are not installed, if kubectl is looking for an unknown kind."""
    if (request.verb, request.resource) != ("list", CRDS) or request.command not in VALIDATING_COMMANDS:
        return []
    missing = [file for resource, file in ADDONS.items() if registry.find(resource) is None]
    return [INSTALL.format(files=", ".join(missing))] if missing else []
