"""The rules of the Gateway API that the simulated controller and its proxy share, as pure functions.

`specs.py` reads the objects, `references.py` resolves backends and certificates, and `listeners.py` decides which
listeners work and which routes attach to them.

Start with: `listeners.py`.
"""

from core.lib.language import noted

GROUP = "gateway.networking.k8s.io"
RESOURCES = tuple(f"{plural}.{GROUP}" for plural in ("gatewayclasses", "gateways", "httproutes", "referencegrants"))
KINDS = ("GatewayClass", "Gateway", "HTTPRoute", "ReferenceGrant")
GATEWAY_CLASSES, GATEWAYS, HTTP_ROUTES, REFERENCE_GRANTS = RESOURCES
CONTROLLER, CLASS_NAME = "cluster-viz.dev/simulated-gateway", "simulated"
INSTALL = noted("to install the Gateway API, run: kubectl apply -f /usr/share/addons/gateway-api.yaml")
GATEWAY_NAME = f"{GROUP}/gateway-name"  # a label of a Gateway's proxy
ADDRESSES = dict.fromkeys(f"198.51.100.{number}" for number in range(10, 255))  # in TEST-NET-2 of RFC 5737
