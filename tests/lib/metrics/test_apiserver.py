"""The API server's own metrics. The labels of requests are those that Kubernetes 1.34 gave the same requests."""

import pytest

from tests.support.lib.metrics.pages import scrape
from tests.support.world import World

pytestmark = pytest.mark.quick

ROLES = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles"
ROLE = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "a"}}


@pytest.fixture
def world(transactional_db):
    return World(workers=1, members=1)


def requests(api, *labels):
    samples = scrape(api, "/metrics").select("apiserver_request_total")
    return {tuple(sample.labels[name] for name in labels): sample.value for sample in samples}


def test_requests_have_the_verbs_and_scopes_of_kubernetes(api):
    for path in (f"{ROLES}?dryRun=All", ROLES, ROLES):
        api.post(path, ROLE)
    api.put(f"{ROLES}/a", ROLE)
    api.patch(f"{ROLES}/a", {})
    api.patch(f"{ROLES}/a?fieldManager=test", ROLE, "application/apply-patch+yaml")
    for path in (f"{ROLES}/a", f"{ROLES}/a", f"{ROLES}/b", ROLES, ROLES.replace("/namespaces/default", "")):
        api.get(path)
    api.delete(f"{ROLES}/a")
    api.delete(ROLES)
    assert requests(api, "verb", "scope", "dry_run", "code") == {
        ("POST", "resource", "All", "201"): 1,
        ("POST", "resource", "", "201"): 1,
        ("POST", "resource", "", "409"): 1,
        ("PUT", "resource", "", "200"): 1,
        ("PATCH", "resource", "", "200"): 1,
        ("APPLY", "resource", "", "200"): 1,
        ("GET", "resource", "", "200"): 2,
        ("GET", "resource", "", "404"): 1,
        ("LIST", "namespace", "", "200"): 1,
        ("LIST", "cluster", "", "200"): 1,
        ("DELETE", "resource", "", "200"): 1,
        ("DELETE", "namespace", "", "200"): 1,
    }


def test_requests_name_their_group_version_and_subresource(api):
    api.get("/apis/autoscaling/v1/horizontalpodautoscalers")
    api.get("/apis/apps/v1/namespaces/default/deployments/x/scale")
    api.get("/api/v1/namespaces/default/pods/x/log")
    assert set(requests(api, "component", "group", "version", "resource", "subresource", "verb")) == {
        ("apiserver", "autoscaling", "v1", "horizontalpodautoscalers", "", "LIST"),
        ("apiserver", "apps", "v1", "deployments", "scale", "GET"),
        ("apiserver", "", "v1", "pods", "log", "CONNECT"),
    }


def test_refused_and_invented_requests_make_no_series(api, client_of):
    assert client_of("alice").get(ROLES).code == 403
    assert api.get("/api/v1/invented", authorization="Bearer wrong").code == 401
    assert api.get("/api/v1/namespaces/default/pods/x/invented").code == 404
    assert requests(api, "code") == {}


def test_objects_that_another_process_stored_are_counted(world, api):
    before = scrape(api, "/metrics")
    world.create("namespaces", {"metadata": {"name": "new"}})
    after = scrape(api, "/metrics")
    for name in ("apiserver_storage_objects", "apiserver_resource_objects"):
        assert (before.value(name, resource="namespaces"), after.value(name, resource="namespaces")) == (4, 5)
    assert after.value("apiserver_resource_objects", group="batch", resource="jobs") == 0
    assert after.value("kubernetes_build_info", git_version=api.get("/version").json["gitVersion"]) == 1


def test_the_monitoring_group_reads_only_the_api_servers_own_metrics(client_of):
    monitor = client_of("prometheus", "system:monitoring")
    assert monitor.get("/metrics").code == 200
    for path in ("cluster-viz/kube-state-metrics", "cluster-viz/etcd/etcd-0"):
        assert monitor.get(f"/metrics/{path}").code == 403
    assert monitor.get("/api/v1/nodes/worker-1/proxy/metrics/cadvisor").code == 403
