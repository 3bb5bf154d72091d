"""A cluster with a webhook server in the namespace `hooks`, and builders for configurations."""

import base64
from typing import Any

from core.kubernetes.apiserver.processing.batcher import Batcher
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.webhooks import VALIDATING_WEBHOOKS
from core.lib.kubeadm import pki
from tests.support.world import World, played_once

CA_BUNDLE = base64.b64encode(pki.new_authority("any", "", 0).certificate.encode()).decode()
AGNHOST = {"image": "registry.k8s.io/e2e-test-images/agnhost:2.53", "args": ["webhook", "--port=8443"]}


@played_once
def with_server(layout: str = "managed") -> World:
    world = World(members=1, workers=1, layout=layout)
    world.create("namespaces", {"metadata": {"name": "hooks"}})
    serve(world, "agnhost", AGNHOST | {"args": [*AGNHOST["args"], "--sidecar-image=nginx"]})
    return world


def serve(world: World, name: str, container: Obj, **pod: Any) -> None:
    """Run a Deployment that listens on port 8443, behind a Service with port 443."""
    metadata, labels = {"namespace": "hooks", "name": name}, {"app": name}
    spec = {"containers": [{"name": "server", **container}], "terminationGracePeriodSeconds": 1, **pod}
    template = {"metadata": {"labels": labels}, "spec": spec}
    workload = {"selector": {"matchLabels": labels}, "template": template}
    world.create("deployments.apps", {"metadata": metadata, "spec": workload})
    ports = [{"port": 443, "targetPort": 8443}]
    world.create("services", {"metadata": metadata, "spec": {"selector": labels, "ports": ports}})
    world.run(5)


def hook(path: str, name: str = "a", resource: str = "configmaps", service: str = "agnhost", **more: Any) -> Obj:
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": [resource]}
    return {
        "name": f"{name}.example.com",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "rules": [rule],
        "clientConfig": {"service": {"namespace": "hooks", "name": service, "path": path}, "caBundle": CA_BUNDLE},
        **more,
    }


def configure(world: World, *hooks: Obj, kind: str = VALIDATING_WEBHOOKS) -> None:
    world.create(kind, {"metadata": {"name": "test"}, "webhooks": list(hooks)})


def creation(name: str = "cm", **data: str) -> Request:
    return Request("create", "configmaps", "default", body={"metadata": {"name": name}, "data": data}, user=ADMIN)


def submit(world: World, request: Request) -> Obj | ApiError:
    """Send a request as an HTTP client does. The cluster's time passes while it waits."""
    batcher = Batcher(world.host.server, world.clock.wall, 0.0, lambda time: world.driver.drive(until=time))
    try:
        return batcher.submit(request)
    finally:
        batcher.close()


def error_of(world: World, request: Request) -> str:
    answer = submit(world, request)
    assert isinstance(answer, ApiError), answer
    return answer.message


def names(world: World, resource: str, namespace: str = "default") -> list[str]:
    return [obj["metadata"]["name"] for obj in world.all(resource, namespace)]
