"""How a request went, told once: the door answers the status code that the trace has, and `etcd` is in a trace when it was
asked to change something."""

from typing import Any

import pytest

from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.processing.trace import Stage
from core.models import Cluster
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.told import answers, watch

pytestmark = pytest.mark.quick

PODS, MAPS, QUOTAS = (f"/api/v1/namespaces/default/{kind}" for kind in ("pods", "configmaps", "resourcequotas"))
REVIEWS = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
APPLY = {"content-type": "application/apply-patch+yaml"}
POD = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "c", "image": "nginx"}]}}
MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"k": "1"}}
BINDING = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "web"}, "target": {"name": "worker-1"}}
EVICTION = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "web"}}
QUOTA = {"metadata": {"name": "few"}, "spec": {"hard": {"pods": "5"}}}

WAY = [
    # request → status code, whether it changes the store; one after the other on one cluster
    ("POST", MAPS + "?dryRun=All", MAP, {}, 201, False),
    ("PATCH", MAPS + "/a?fieldManager=me&dryRun=All", MAP, APPLY, 201, False),
    ("PATCH", MAPS + "/a?fieldManager=me", MAP, APPLY, 201, True),
    ("PATCH", MAPS + "/a?fieldManager=me", MAP, APPLY, 200, False),
    ("PUT", MAPS + "/a", MAP | {"data": {"k": "2"}}, {}, 200, True),
    ("GET", MAPS + "/a", None, {}, 200, False),
    ("POST", MAPS, MAP, {}, 409, False),
    ("POST", REVIEWS, {}, {}, 201, False),
    ("POST", QUOTAS, QUOTA, {}, 201, True),
    ("POST", PODS, POD, {}, 201, True),
    ("POST", PODS, POD, {}, 409, False),  # its quota was charged before, and is not now
    ("POST", PODS + "/web/binding?dryRun=All", BINDING, {}, 201, False),
    ("POST", PODS + "/web/binding", BINDING, {}, 201, True),
    ("POST", PODS + "/web/eviction", EVICTION | {"deleteOptions": {"dryRun": ["All"]}}, {}, 201, False),
    ("POST", PODS + "/web/eviction", EVICTION | {"deleteOptions": {"dryRun": ["Some"]}}, {}, 422, False),
    ("DELETE", PODS + "/web", {"dryRun": ["All"]}, {}, 200, False),
    ("DELETE", PODS + "/web", {"dryRun": ["Some"]}, {}, 422, False),
    ("DELETE", PODS + "/web", {"orphanDependents": False}, {}, 202, True),  # it has its time to end
    ("DELETE", PODS + "/web?gracePeriodSeconds=0", {"orphanDependents": False}, {}, 200, True),
    ("DELETE", MAPS, {"dryRun": ["All"]}, {}, 200, False),
    ("DELETE", MAPS, None, {}, 200, True),
]


def test_door_and_trace_tell_the_same(api: Client, application: KubernetesApplication, cluster: Cluster) -> None:
    server = application.router.directory.find("test").server
    watch(server)
    for method, path, body, headers, code, changes in WAY:
        cluster.refresh_from_db()
        before = cluster.revision
        reply = api.request(method, path, body, headers)
        told = answers(server)[-1]
        cluster.refresh_from_db()
        asked = any(line.stage == Stage.ETCD for line in told.stages)
        assert (reply.code, told.code, asked, cluster.revision > before) == (code, code, changes, changes), (
            method,
            path,
        )


@pytest.mark.parametrize("options", [{"propagationPolicy": "Sideways"}, {"gracePeriodSeconds": "soon"}])
def test_options_of_an_eviction_are_checked_as_those_of_a_deletion(api: Client, options: dict[str, Any]) -> None:
    api.post(PODS, POD)
    reply = api.post(PODS + "/web/eviction", EVICTION | {"deleteOptions": options})
    assert reply.code == api.request("DELETE", PODS + "/web", options).code
    assert reply.code in (400, 422)
