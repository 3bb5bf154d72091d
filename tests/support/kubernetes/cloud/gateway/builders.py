"""Gateway API objects for tests."""

from core.lib.kube.gateways import GROUP

ADDRESS = "198.51.100.10"


def make(kind, name, namespace="default", **spec):
    version = "v1beta1" if kind == "ReferenceGrant" else "v1"
    meta = {"name": name, "namespace": namespace}
    return {"apiVersion": f"{GROUP}/{version}", "kind": kind, "metadata": meta, "spec": spec}


def listener(name="http", port=80, protocol="HTTP", **more):
    return {"name": name, "port": port, "protocol": protocol} | more


def gateway(*listeners, name="public", **spec):
    return make("Gateway", name, gatewayClassName="simulated", listeners=list(listeners or [listener()]), **spec)


def rule(service, *matches, **more):
    return {"backendRefs": [{"name": service, "port": 80}]} | ({"matches": list(matches)} if matches else {}) | more


def route(*rules, name="web", namespace="default", parent=None, **spec):
    parents = [{"name": "public", "namespace": "default"} | (parent or {})]
    return make("HTTPRoute", name, namespace, parentRefs=parents, rules=list(rules), **spec)


def path(value, type="PathPrefix"):
    return {"path": {"type": type, "value": value}}


def grant(namespace, source="default", **to):
    sources = [{"group": GROUP, "kind": "HTTPRoute", "namespace": source}]
    return make("ReferenceGrant", "routes", namespace, to=[{"group": "", "kind": "Service"} | to], **{"from": sources})
