"""Short ways to write the objects of a beginner's exercise. Further fields are YAML without the outer braces."""

import yaml

from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.world import World


def fields(text: str) -> Obj:
    return yaml.safe_load(f"{{{text}}}")


def manifest(kind: str, name: str, text: str = "") -> Obj:
    row = next(each for each in REGISTRY.values() if each.kind == kind)
    return {"apiVersion": row.api_version, "kind": kind, "metadata": {"name": name}} | fields(text)


def workload(name: str = "web", container: str = "", pod: str = "", kind: str = "Deployment", spec: str = "") -> Obj:
    containers = [{"name": "main", "image": "nginx:1.27"} | fields(container)]
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers} | fields(pod)}
    return manifest(kind, name) | {
        "spec": {"selector": {"matchLabels": {"app": name}}, "template": template} | fields(spec)
    }


def service(name: str = "web", selector: str = "", ports: str = "{port: 80}") -> Obj:
    return manifest("Service", name, f"spec: {{selector: {{{selector or f'app: {name}'}}}, ports: [{ports}]}}")


def client(host: str, name: str = "client") -> Obj:
    """Its log has `served` or `failed` for each request."""
    loop = f"while sleep 3; do wget -q -T 2 -O /dev/null http://{host}/ 2>/dev/null && echo served || echo failed; done"
    return workload(name, f"image: busybox, command: [sh, -c, '{loop}']", "terminationGracePeriodSeconds: 1")


def policy(peer: str, server: str = "web") -> Obj:
    rules = f"ingress: [{{from: [{{podSelector: {{matchLabels: {{{peer}}}}}}}]}}]" if peer else ""
    return manifest("NetworkPolicy", server, f"spec: {{podSelector: {{matchLabels: {{app: {server}}}}}, {rules}}}")


def claim(name: str, spec: str = "") -> Obj:
    text = f"spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 2Gi}}}}, {spec}}}"
    return manifest("PersistentVolumeClaim", name, text)


def create(world: World, obj: Obj, namespace: str = "default", **options: object) -> Obj:
    row = row_of(obj)
    return world.api("create", row.name, namespace if row.namespaced else "", body=obj, **options)
