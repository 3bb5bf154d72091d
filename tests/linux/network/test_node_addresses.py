"""What a node's own addresses lead to: node ports, host ports and the kubelet's API."""

import pytest

from tests.support.linux.network.connections import ACCOUNT, do, pod, receivers, sh
from tests.support.linux.network.connections import world as world

pytestmark = pytest.mark.django_db(transaction=True)
RBAC = "rbac.authorization.k8s.io"


def test_localhost_in_the_network_of_a_node_has_its_ports(world):
    host = pod("host", "worker-1", "nicolaka/netshoot", "sleep infinity", hostNetwork=True)
    host["spec"]["volumes"] = [{"name": "root", "hostPath": {"path": "/"}}]
    host["spec"]["containers"][0]["volumeMounts"] = [{"name": "root", "mountPath": "/host"}]
    world.create("pods", host)
    world.run(5)
    assert sh(world, "chroot /host curl -s localhost:30080", "host").startswith("web-")
    assert set(sh(world, "curl -s 'localhost:30080/?[1-12]'", "host").split()) == {"web-1", "web-2"}
    assert sh(world, "curl -s 127.0.0.1:81", "host") == "web-1"
    assert sh(world, "curl -sk https://localhost:10250/healthz", "host") == "Unauthorized"
    assert sh(world, "curl -s localhost:82", "host") == "exit 7"
    assert sh(world, "curl -s localhost:30080") == "exit 7"


def test_the_kubelets_health_port_is_open_only_on_its_localhost(world):
    world.create("pods", pod("host", "worker-1", "nicolaka/netshoot", "sleep infinity", hostNetwork=True))
    world.run(5)
    assert sh(world, "curl -s 127.0.0.1:10248/healthz", "host") == "ok"
    assert sh(world, "curl -s worker-1:10248/healthz", "host") == "exit 7"
    assert sh(world, "curl -s 127.0.0.1:10248/healthz") == "exit 7"
    do(world, "kill", "kubelet/worker-1")
    assert sh(world, "curl -s 127.0.0.1:10248/healthz", "host") == "exit 7"


def test_a_pod_is_an_external_client_of_another_node(world):
    world.patch("services", "default", "web", {"spec": {"externalTrafficPolicy": "Local"}})
    world.run(5)
    assert receivers(world, "worker-2:30080") == {"web-2"}
    assert receivers(world, "worker-3:30080") == {"web-1", "web-2"}
    world.patch("pods", "default", "web-2", {"metadata": {"labels": {"app": "other"}}})
    world.run(5)
    assert sh(world, "curl -s -m 1 worker-2:30080") == "exit 28"


def test_the_kubelet_authorizes_a_token_for_each_node_and_subresource(world):
    def get(path, node="worker-1", token="$(cat token)"):
        options = f'-sk -w " %{{http_code}}" -H "Authorization: Bearer {token}"'
        return sh(world, f"{ACCOUNT} curl {options} https://{node}:10250/{path} | tail -n 3")

    assert get("metrics", token="a") == "Unauthorized 401"
    assert get("healthz").endswith("default:default, verb=get, resource=nodes, subresource(s)=[healthz proxy])\n 403")
    resources = ["nodes/metrics", "nodes/proxy"]
    rule = {"apiGroups": [""], "resources": resources, "resourceNames": ["worker-1"], "verbs": ["get"]}
    world.create(f"clusterroles.{RBAC}", {"metadata": {"name": "scrape"}, "rules": [rule]})
    binding = {
        "metadata": {"name": "scrape"},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": "scrape"},
        "subjects": [{"kind": "ServiceAccount", "namespace": "default", "name": "default"}],
    }
    world.create(f"clusterrolebindings.{RBAC}", binding)
    codes = {"metrics": 200, "metrics/resource": 200, "healthz": 200, "stats/summary": 403, "other": 404}
    assert {path: int(get(path)[-3:]) for path in codes} == codes
    assert get("metrics", "worker-2").endswith("403")
    assert get("configz").startswith("cluster-viz: the request is authorized")
