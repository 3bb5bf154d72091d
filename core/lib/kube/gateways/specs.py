"""Reads Gateway API objects into dicts that have every field.

Users can replace the CustomResourceDefinitions, so no schema is guaranteed. A field that is missing or has another type
gets its default. In a shape, a scalar is the default, and a list holds the shape of its items.
"""

from typing import Any

from core.lib.kube.gateways import GROUP
from core.lib.kube.objects import Obj

ITEMS_MAX = 64  # no list of the Gateway API is longer

ADDRESS = {"type": "IPAddress", "value": ""}
SELECTOR = {"matchLabels": {}, "matchExpressions": [{"key": "", "operator": "", "values": [""]}]}
LISTENER = {
    "name": "",
    "hostname": "",
    "port": 0,
    "protocol": "",
    "tls": {"options": {}, "certificateRefs": [{"group": "", "kind": "Secret", "namespace": "", "name": ""}]},
    "allowedRoutes": {"namespaces": {"from": "Same", "selector": None}, "kinds": [{"group": GROUP, "kind": ""}]},
}
GATEWAY = {"gatewayClassName": "", "addresses": [ADDRESS], "listeners": [LISTENER]}
GATEWAY_CLASS = {"controllerName": "", "description": ""}

PARENT = {"group": GROUP, "kind": "Gateway", "namespace": "", "name": "", "sectionName": "", "port": 0}
COMPARISON = {"type": "Exact", "name": "", "value": ""}
MATCH = {
    "path": {"type": "PathPrefix", "value": "/"},
    "method": "",
    "headers": [COMPARISON],
    "queryParams": [COMPARISON],
}
MODIFIER = {"set": [{"name": "", "value": ""}], "add": [{"name": "", "value": ""}], "remove": [""]}
NEW_PATH = {"type": "", "replaceFullPath": "", "replacePrefixMatch": ""}
FILTER = {
    "type": "",
    "requestHeaderModifier": MODIFIER,
    "responseHeaderModifier": MODIFIER,
    "urlRewrite": {"hostname": "", "path": NEW_PATH},
    "requestRedirect": {"scheme": "", "hostname": "", "port": 0, "path": NEW_PATH, "statusCode": 302},
}
BACKEND = {"group": "", "kind": "Service", "namespace": "", "name": "", "port": 0, "weight": 1, "filters": [FILTER]}
RULE = {"name": "", "matches": [MATCH], "filters": [FILTER], "backendRefs": [BACKEND]}
ROUTE = {"parentRefs": [PARENT], "hostnames": [""], "rules": [RULE]}

GRANT = {"from": [{"group": "", "kind": "", "namespace": ""}], "to": [{"group": "", "kind": "", "name": ""}]}


def read(value: Any, shape: Any) -> Any:
    """Return `value` in the given shape. An empty dict as a shape stands for any mapping, and None for any value."""
    if shape is None:
        return value
    if isinstance(shape, list):
        return [read(item, shape[0]) for item in items_of(value)]
    if isinstance(shape, dict):
        fields = value if isinstance(value, dict) else {}
        return {name: read(fields.get(name), each) for name, each in shape.items()} if shape else fields
    return value if type(value) is type(shape) else shape


def items_of(value: Any) -> list[Any]:
    """Return the items of a list, and none for any other value."""
    return value[:ITEMS_MAX] if isinstance(value, list) else []


def raw_field(obj: Obj, part: str, name: str) -> Any:
    """Return a field of `spec` or `status` as it is stored, or None."""
    return read(obj.get(part), {}).get(name)


def spec_field(obj: Obj, shape: Obj, name: str) -> Any:
    """Return one field of an object's `spec`, which has the given shape."""
    return read(raw_field(obj, "spec", name), shape[name])


def addresses_of(gateway: Obj) -> list[str]:
    """Return the addresses in a Gateway's status."""
    return list(dict.fromkeys(each["value"] for each in read(raw_field(gateway, "status", "addresses"), [ADDRESS])))


def age_order(obj: Obj) -> tuple[str, str]:
    """Sort key: the oldest object wins a conflict, and then the first by `namespace/name`."""
    meta = obj["metadata"]
    return meta.get("creationTimestamp", ""), f"{meta.get('namespace', '')}/{meta['name']}"
