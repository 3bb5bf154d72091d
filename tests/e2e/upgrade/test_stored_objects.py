"""You can import and update an object that an earlier release stored, although the API server now refuses or corrects it."""

from typing import Any
from unittest.mock import patch

import pytest

from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.apimachinery import validation
from core.lib.kube.errors import Invalid
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY, Resource
from core.models import ClusterObject
from core.simulator.engine.history.clusterfile.consistency import can_be_stored
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

CONTAINER = {"name": "c", "image": "nginx", "resources": {"requests": {"cpu": "100m"}}}


@pytest.mark.parametrize("fields", [{"hostNetwork": True}, {"setHostnameAsFQDN": True}, {"hostnameOverride": "a" * 65}])
def test_a_pod_with_an_unchecked_hostname_override(fields: Obj) -> None:
    world = World(workers=0)
    with patch.dict(validation.RULES, {"pods": lambda _: iter(())}):
        world.create("pods", pod("x", **{"containers": [CONTAINER], "hostnameOverride": "a", **fields}))

    def update(subresource: str, **spec: Any) -> Obj:
        body = {"spec": spec}
        return world.api("patch", "pods", "default", "x", body, patch_type=PatchType.STRATEGIC, subresource=subresource)

    row = ClusterObject.objects.get(cluster=world.cluster, resource="pods", name="x")
    assert can_be_stored(row.key, row.value)
    update("", containers=[{"name": "c", "image": "httpd"}])
    update("resize", containers=[{"name": "c", "resources": {"requests": {"cpu": "200m"}}}])
    debugged = update("ephemeralcontainers", ephemeralContainers=[{"name": "d", "image": "busybox"}])
    assert debugged["metadata"]["generation"] == 4
    with pytest.raises(Invalid, match="image: Required"):
        update("ephemeralcontainers", ephemeralContainers=[{"name": "e"}])


@pytest.mark.parametrize("resource", ["pods", "jobs.batch", "deployments.apps", "statefulsets.apps", "daemonsets.apps"])
def test_correcting_a_stale_service_account_replaces_no_pod(resource: str) -> None:
    world, put = World(workers=1), Batch.put
    spec: Obj = {"containers": [CONTAINER], "serviceAccountName": "default"}
    if resource == "jobs.batch":
        spec = {"template": {"spec": spec | {"restartPolicy": "Never"}}}
    elif resource != "pods":
        labels = {"app": "x"}
        spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}

    def pod_spec(obj: Obj) -> Any:
        return obj["spec"].get("template", obj)["spec"]

    def put_stale(batch: Batch, row: Resource, obj: Obj, *more: Any) -> Obj:
        pod_spec(obj)["serviceAccount"] = "earlier"
        return put(batch, row, obj, *more)

    row, meta = REGISTRY[resource], {"name": "x", "namespace": "default"}
    with patch.object(Batch, "put", put_stale):
        world.create(resource, {"apiVersion": row.api_version, "kind": row.kind, "metadata": meta, "spec": spec})
    world.run(10)
    assert pod_spec(world.get(resource, "default", "x"))["serviceAccount"] == "earlier"
    (before,) = world.all("pods", "default")
    updated = world.patch(resource, "default", "x", {"metadata": {"labels": {"a": "b"}}})
    assert pod_spec(updated)["serviceAccount"] == "default"
    world.run(10)
    assert [each["metadata"]["uid"] for each in world.all("pods", "default")] == [before["metadata"]["uid"]]
