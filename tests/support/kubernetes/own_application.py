"""Manifests of a small application whose images the simulator does not know."""

from core.lib.kube.objects import Obj


def deployment(name: str, image: str = "", port: int = 0, env: dict[str, str] | None = None, **more: object) -> Obj:
    """Return a Deployment with one container, `app`. `more` has further fields of the container."""
    container: Obj = {"name": "app", "image": image or f"acme/{name}:1"}
    if port:
        container["ports"] = [{"containerPort": port}]
    if env:
        container["env"] = [{"name": key, "value": value} for key, value in env.items()]
    pod = {"containers": [container | more], "terminationGracePeriodSeconds": 1}
    spec = {
        "selector": {"matchLabels": {"app": name}},
        "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
    }
    return manifest("apps/v1", "Deployment", name, spec=spec)


def service(name: str, port: int, target: int = 0, **more: object) -> Obj:
    """Return the Service of the Deployment with the same name."""
    spec = {"selector": {"app": name}, "ports": [{"port": port, "targetPort": target or port}], **more}
    return manifest("v1", "Service", name, spec=spec)


def database(name: str = "db") -> list[Obj]:
    """Return PostgreSQL and its Service."""
    return [deployment(name, "postgres:16", 5432, {"POSTGRES_PASSWORD": "x"}), service(name, 5432)]


def manifest(version: str, kind: str, name: str, **fields: object) -> Obj:
    """Return an object in the namespace `default`."""
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, **fields}
