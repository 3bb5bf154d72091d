"""Builds Ingresses."""


def backend(service):
    return {"service": {"name": service, "port": {"number": 80}}}


def ingress(*rules, name="a", annotations=None, **spec):
    """A rule is (host, path, pathType, Service)."""
    entries = [
        ({"host": host} if host else {})
        | {"http": {"paths": [{"path": path, "pathType": kind, "backend": backend(to)}]}}
        for host, path, kind, to in rules
    ]
    meta = {"namespace": "default", "name": name, "annotations": annotations or {}}
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": meta,
        "spec": {"rules": entries} | spec,
    }
