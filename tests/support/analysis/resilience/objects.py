"""Small applications with unknown images."""

import json

import yaml

from core.analysis.resilience.manifests import read_files

PROBE = {"readinessProbe": {"tcpSocket": {"port": 8080}}}
GRACEFUL = PROBE | {"lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}
DESCRIPTION = 'ports = [8080]\n[[responses]]\npath = "/"\n'


def workload(name, kind="Deployment", container=GRACEFUL, pod=None, **spec):
    containers = [{"name": "main", "image": f"acme/{name}:1", "ports": [{"containerPort": 8080}], **container}]
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers, **(pod or {})}}
    spec |= {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def service(name, **spec):
    spec |= {"selector": {"app": name}, "ports": [{"port": 80, "targetPort": 8080}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


WEB = [workload("web", replicas=3), service("web")]


def manifests(objects, **descriptions):
    files = {f"image.{name}.toml": (DESCRIPTION + text).encode() for name, text in descriptions.items()}
    return read_files({"app.yaml": yaml.safe_dump_all(json.loads(json.dumps(objects))).encode(), **files})
