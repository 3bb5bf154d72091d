"""Which GatewayClasses belong to the simulated Gateway controller."""

from core.lib.kube.aliases import SERVED, Get, aliases_of
from core.lib.kube.gateways import CONTROLLER, GATEWAY_CLASSES, GATEWAYS
from core.lib.kube.gateways.specs import GATEWAY, raw_field, spec_field
from core.lib.kube.objects import Obj

NOT_SERVED = (
    "cluster-viz: the controller {name} is not simulated, so this Gateway gets no address. "
    'Use the class "simulated", or give the controller an alias in the course kit'
)


def is_own_class(get: Get, name: str) -> bool:
    """Return whether the simulated controller serves a class. One that has an alias need not exist."""
    controller, aliases = _controller_of(get, name), aliases_of(get).gateway
    return controller in (CONTROLLER, *aliases) or name in aliases


def is_own_gateway(get: Get, gateway: Obj) -> bool:
    """Return whether the simulated controller serves a Gateway."""
    return is_own_class(get, spec_field(gateway, GATEWAY, "gatewayClassName"))


def gateway_warnings(get: Get, resource: str, obj: Obj) -> list[str]:
    """Warn of a Gateway of another controller. A controller of example.com exists on no real cluster either."""
    if resource != GATEWAYS:
        return []
    name = spec_field(obj, GATEWAY, "gatewayClassName")
    controller = _controller_of(get, name)
    if is_own_class(get, name):
        return [] if controller == CONTROLLER else [SERVED.format(kind="Gateway", name=controller or name)]
    return [NOT_SERVED.format(name=controller)] if controller and not controller.startswith("example.com/") else []


def _controller_of(get: Get, name: str) -> str:
    return str(raw_field(get(GATEWAY_CLASSES, "", name) or {}, "spec", "controllerName") or "")
