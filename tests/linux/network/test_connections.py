"""Containers of a whole cluster that connect to each other, to an Ingress and to the API server."""

import random

import orjson
import pytest

from core.analysis.readmodel import packets
from core.lib.kube.ingresses import CONTROLLER_ADDRESS, INGRESS_CLASSES, INGRESSES
from core.linux.kernel.errors import Errno
from core.linux.network.objects import POLICIES
from core.linux.network.topology import WalkResult
from tests.support.builders import make_service
from tests.support.linux.network.connections import ACCOUNT, SERVE, do, pod, receivers, sh, task_of, world
from tests.support.linux.network.ingresses import ingress
from tests.support.web.dashboard.demo import moment_of

__all__ = ["world"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)

API = ACCOUNT + 'curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc'
CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"


def policy(world, name, app, **spec):
    body = {"podSelector": {"matchLabels": {"app": app}}, **spec}
    world.create(POLICIES, {"metadata": {"namespace": "default", "name": name}, "spec": body})


def test_every_kind_of_address_leads_to_a_pod(world):
    balancer = world.get("services", "default", "web")["status"]["loadBalancer"]["ingress"][0]["ip"]
    for url in ("web", "worker-3:30080", balancer):
        assert receivers(world, url) == {"web-1", "web-2"}
    assert receivers(world, "worker-1:81") == {"web-1"}
    assert sh(world, "curl -s empty") == "exit 7"
    assert sh(world, "curl -s -m 2 web:81") == "exit 28"
    assert sh(world, "curl -s 192.0.2.99") == "cluster-viz: the simulated cluster has no internet access\nexit 7"
    assert sh(world, "ping -c1 -W1 web >/dev/null") == "exit 1"
    assert "1 received" in sh(world, f"ping -c1 {task_of(world, 'web-1').pod.address}")


def test_a_pod_in_the_network_of_its_node_serves_and_connects(world):
    spec = {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}
    world.create("pods", pod("guest", "worker-2", "busybox", SERVE, **spec))
    world.run(5)
    assert sh(world, "curl -s worker-2:8080") == "worker-2"
    assert sh(world, "wget -qO- web", "guest") in ("web-1", "web-2")


def test_a_route_names_the_service_and_is_the_same_when_it_is_remembered(world):
    world.run()
    network, origin = world.host.network, task_of(world, "client").pod
    web, empty = (world.get("services", "default", name)["spec"]["clusterIP"] for name in ("web", "empty"))
    refused = network.route(origin, "tcp", empty, 80, random.Random(1))
    assert (refused.error, refused.service) == (Errno.ECONNREFUSED, "default/empty")
    walked = []
    for seed in range(20):
        network.follow(network.sources.states, network.sources.cuts, network.sources.links)  # forgets all routes
        walked.append(network.route(origin, "tcp", web, 80, random.Random(seed)))
    assert len(set(walked)) == 2
    assert [network.route(origin, "tcp", web, 80, random.Random(seed)) for seed in range(20)] == walked


def test_faults_of_the_network_matter_and_those_of_the_control_plane_do_not(world):
    do(world, "kill", "apiserver")
    do(world, "kill", "kubelet/worker-1")
    assert receivers(world) == {"web-1", "web-2"}
    assert sh(world, "curl -sk https://kubernetes") == "exit 7"
    do(world, "partition", "node/worker-1", "node/worker-3")
    assert receivers(world) == {"000", "web-2"}
    do(world, "kill", "node/worker-2")
    assert receivers(world) == {"000"}


def test_session_affinity_outlives_the_worker(world):
    world.patch("services", "default", "web", {"spec": {"sessionAffinity": "ClientIP"}})
    world.run(2)
    (first,) = receivers(world)
    for _ in range(3):
        world._live_in(world.cluster, world.clock)
        assert receivers(world) == {first}


def test_local_traffic_policies(world):
    local = {"internalTrafficPolicy": "Local", "externalTrafficPolicy": "Local"}
    balancer = world.patch("services", "default", "web", {"spec": local})["status"]["loadBalancer"]["ingress"][0]["ip"]
    world.run(2)
    assert (sh(world, "curl -s -m 1 web"), sh(world, "wget -qO- web", "web-2")) == ("exit 28", "web-2")
    route = world.host.network.route_from_outside
    assert route("172.18.0.4", 30080, random.Random(1)).error == Errno.ETIMEDOUT
    routes = [route(balancer, 80, random.Random(seed)) for seed in range(12)]
    assert {(each.error, each.source) for each in routes} == {(None, "192.0.2.1")}


def test_userspace_mode_takes_the_endpoints_in_turn(world):
    do(world, "switch", "kube-proxy/worker-3", "userspace")
    world.run(3)
    assert sh(world, "curl -s 'web/?[1-4]'").split() == ["web-1", "web-2"] * 2


def test_policies_act_on_connections_and_on_the_walk_that_is_shown(world):
    assert receivers(world) == {"web-1", "web-2"}
    policy(world, "deny", "web")
    assert sh(world, "curl -s -m 1 web") == "exit 28"
    walk = packets.read(moment_of(world), "pod/default/client", "service/default/web", "", "1").walk
    assert (walk.verdict, walk.policies) == (WalkResult.TIMEOUT, ("default/deny",))
    assert "default/deny" in walk.hops[-1].text
    own_node = packets.read(moment_of(world), "node/worker-1", "pod/default/web-1", "", "1")
    assert (own_node.port, own_node.walk.verdict) == (8080, WalkResult.ANSWERED)
    policy(world, "allow", "web", ingress=[{"from": [{"podSelector": {}}], "ports": [{"port": 8080}]}])
    assert receivers(world) == {"web-1", "web-2"}


def test_an_egress_policy_has_to_allow_dns(world):
    policy(world, "web", "client", policyTypes=["Egress"], egress=[{"to": [{"podSelector": {}}]}])
    assert sh(world, "curl -s web") == "exit 6"
    dns = {"namespaceSelector": {}, "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}}}
    rule = {"to": [dns], "ports": [{"protocol": "UDP", "port": 53}]}
    policy(world, "dns", "client", policyTypes=["Egress"], egress=[rule])
    assert receivers(world) == {"web-1", "web-2"}


def test_an_ingress_gets_an_address_and_routes(world):
    rules = ("shop.test", "/", "Prefix", "web"), ("shop.test", "/empty", "Prefix", "empty")
    assert world.create(INGRESSES, ingress(*rules))["spec"]["ingressClassName"] == "simulated"
    world.create(INGRESSES, ingress(("tls.test", "/", "Prefix", "web"), name="b", ingressClassName="nginx"))
    world.patch(INGRESSES, "default", "b", {"spec": {"tls": [{"hosts": ["tls.test"]}]}})
    world.run(1)
    assert [each["status"]["loadBalancer"] for each in world.all(INGRESSES)] == [
        {"ingress": [{"ip": CONTROLLER_ADDRESS}]}
    ] * 2
    status = f"curl -so /dev/null -w '%{{http_code}} ' -H 'Host: shop.test' {CONTROLLER_ADDRESS}"
    assert (
        sh(world, f"{status}/; {status}/empty; curl -sI {CONTROLLER_ADDRESS} | head -n 1")
        == "200 503 HTTP/1.1 404 Not Found"
    )
    secure = f"curl -sL --resolve tls.test:80:{CONTROLLER_ADDRESS} --resolve tls.test:443:{CONTROLLER_ADDRESS} tls.test"
    assert (sh(world, secure), sh(world, f"{secure} -k")[:4]) == ("exit 60", "web-")
    policy(world, "deny", "web")
    assert sh(world, status) == "504"
    world.create(INGRESS_CLASSES, {"metadata": {"name": "nginx"}, "spec": {"controller": "example.com/other"}})
    world.run(1)
    assert world.get(INGRESSES, "default", "b")["status"]["loadBalancer"] == {}


def test_a_backend_gets_the_forwarded_headers(world):
    world.create("pods", pod("echo", "worker-1", "busybox", "nc -l -p 80; sleep infinity"))
    world.create("services", make_service("echo").selects(app="echo").port(80).obj())
    world.create(INGRESSES, ingress(("", "/", "Prefix", "echo")))
    world.run(5)
    sh(world, f"curl -s -H 'X-Forwarded-For: 192.0.2.7' {CONTROLLER_ADDRESS}")
    log = "".join(line for _, line in task_of(world, "echo").state.log.lines)
    assert f"X-Forwarded-For: {task_of(world, 'client').pod.address}\n" in log
    assert "X-Original-Forwarded-For: 192.0.2.7\n" in log


def test_a_pod_calls_the_api_with_its_token(world):
    assert sh(world, "curl -s https://kubernetes.default.svc/version") == "exit 60"
    assert "system:anonymous" in sh(world, f"curl -sk https://kubernetes{CONFIG_MAPS}")
    assert '"code": 401' in sh(world, "curl -sk -H 'Authorization: Bearer x' https://kubernetes/api")
    assert '"APIVersions"' in sh(world, f"{API}/api")
    assert (
        'User "system:serviceaccount:default:default" cannot list'
        in orjson.loads(sh(world, API + CONFIG_MAPS))["message"]
    )
    binding = {
        "metadata": {"namespace": "default", "name": "edit"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "edit"},
        "subjects": [{"kind": "ServiceAccount", "name": "default", "namespace": "default"}],
    }
    world.create("rolebindings.rbac.authorization.k8s.io", binding)
    assert "kube-root-ca.crt" in sh(world, API + CONFIG_MAPS)
    sh(world, f"""{API}{CONFIG_MAPS} --json '{{"metadata": {{"name": "made"}}, "data": {{"a": "b"}}}}'""")
    assert world.get("configmaps", "default", "made")["data"] == {"a": "b"}
    assert "cluster-viz: watches" in sh(world, f"{API}{CONFIG_MAPS}?watch=true")
    sh(world, f"{API}/api/v1/namespaces/default/pods/web-2?gracePeriodSeconds=0 -X DELETE; sleep 3")
    assert receivers(world) == {"web-1"}


def test_built_in_servers_bound_their_input(world):
    assert "429" in sh(world, "curl -sko /dev/null -w '%{http_code}\\n' 'https://kubernetes/version?[1-130]'").split()
    assert "400 Bad Request" in sh(world, f"echo nonsense | nc {CONTROLLER_ADDRESS} 80")
    big = f"head -c 2000000 /dev/zero | curl -s --data-binary @- {CONTROLLER_ADDRESS}"
    assert "413 Request Entity Too Large" in sh(world, big)
    assert sh(world, "echo nonsense | nc -u -w 1 10.96.0.10 53").startswith('["FORMERR"')
