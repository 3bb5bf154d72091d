"""With a fault planted in a component, one object gets a Warning Event, and the component serves the others."""

import random

import pytest

from core.kubernetes.apiserver.access.authorization import subjects_of
from core.kubernetes.autoscaler.snapshot import Snapshot
from core.kubernetes.controllers.cluster.garbagecollector import GarbageCollector
from core.kubernetes.controllers.network.endpointutil import ports_of
from core.kubernetes.controllers.nodes import nodelifecycle
from core.kubernetes.kubelet import pod_workers
from core.kubernetes.kubelet.eviction import oom, ranking, reasons
from core.kubernetes.proxy.services import service_ports
from core.kubernetes.runtime.records import Rules
from core.kubernetes.scheduler.events import Interest
from core.kubernetes.scheduler.plugins.noderesources import NodeResourcesFit
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube import quota, unreadable, volumematching
from core.lib.kube.errors import ApiError, Forbidden
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.gateways.listeners import attach
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.requests import User
from core.lib.kube.storage import CLAIMS, VOLUMES
from core.linux.network import dns, ingress, policy
from core.linux.network.gateway import GatewayProxy
from core.linux.network.objects import POLICIES, SLICES, ListedObjects, by_namespace
from core.linux.programs.http import Request
from core.models import Failure
from tests.support.analysis.why.outlook import get, inject
from tests.support.builders import make_pod, make_service, make_slice
from tests.support.kubernetes.autoscaling import Autoscaled, pod_spec
from tests.support.kubernetes.cloud.gateway.builders import gateway, route, rule
from tests.support.kubernetes.kubelet import pods as kubelet_pods
from tests.support.planted_faults import errors, plant
from tests.support.traffic.clusters import view_of
from tests.support.world import World

__all__ = ["plant"]
pytestmark = pytest.mark.django_db(transaction=True)


def start(world, *pods):
    for pod in pods:
        world.create("pods", pod.image("nginx").label("app", "web").obj())
    world.run(10)


def ready(world):
    return [pod["metadata"]["name"] for pod in world.all("pods", "default") if is_ready(pod)]


def assert_marked(world, caplog, name="odd"):
    events = [each for each in world.all("events") if each["reason"] == unreadable.REASON]
    assert {(each["involvedObject"]["name"], each["type"], each["message"]) for each in events} == {
        (name, "Warning", unreadable.EXPLANATION)
    }
    assert len(errors(caplog)) == 1
    assert not Failure.objects.exists()


@pytest.mark.parametrize("fault", [(pod_info,), (NodeResourcesFit, "score")], ids=["handler", "plugin"])
def test_the_scheduler_places_the_other_pods_also_after_a_restart(plant, caplog, fault):
    world = World()
    plant(*fault)
    start(world, make_pod("odd"), make_pod("a"))
    inject(world, "kill scheduler", "restart scheduler")
    start(world, make_pod("b"))
    assert ready(world) == ["a", "b"]
    assert_marked(world, caplog)
    assert unreadable.EXPLANATION in get(world, "inspect/pod/default/odd").text
    assert get(world).json()["unreadable"] == ["Pod default/odd"]


@pytest.mark.parametrize("culprit", ["odd", "worker-1"])
def test_a_plugin_that_fails_on_another_pod_or_a_node_does_not_keep_a_pod_pending(
    lenient_guard, monkeypatch, caplog, culprit
):
    world = World(workers=2)
    start(world, make_pod("odd").on("worker-1"))
    score = NodeResourcesFit.score

    def faulty(plugin, state, pod, nodes):
        names = [name for node in nodes for name in (node.name, *(each.key[8:] for each in node.pods.values()))]
        if culprit in names:
            raise RuntimeError("planted")
        return score(plugin, state, pod, nodes)

    monkeypatch.setattr(NodeResourcesFit, "score", faulty)
    start(world, make_pod("a"), make_pod("b"))
    assert ready(world) == ["a", "b", "odd"]
    assert ("worker-1" in {node_of(world.get("pods", "default", name)) for name in "ab"}) == (culprit == "odd")
    assert_marked(world, caplog, culprit)


@pytest.mark.parametrize("fault", [(pod_info,), (NodeResourcesFit, "filter")], ids=["snapshot", "plugin"])
def test_the_autoscaler_adds_a_node_for_the_other_pods(plant, caplog, fault):
    world = Autoscaled()
    world.create("pods", make_pod("odd").obj() | {"spec": pod_spec("100")})
    world.run(1)
    plant(*fault)
    world.deploy(3, "1500m")
    world.run(300)
    assert world.size() > 1
    assert world.pending() == ["pod/default/odd"]
    assert_marked(world, caplog)


def test_the_garbage_collector_deletes_the_other_dependents(plant, caplog):
    world = World(workers=1)
    owner = world.create("configmaps", {"metadata": {"name": "owner", "namespace": "default"}})
    plant(GarbageCollector, "_is_solid")
    start(world, make_pod("odd").owned_by(owner), make_pod("a").owned_by(owner))
    world.api("delete", "configmaps", "default", "owner")
    world.run(40)
    assert "a" not in [pod["metadata"]["name"] for pod in world.all("pods", "default")]
    assert any(each["reason"] == unreadable.REASON for each in world.all("events"))
    assert len(errors(caplog)) == 1


def test_an_index_leaves_out_one_object(plant, caplog):
    plant(pod_workers.by_node)
    world = World()
    start(world, make_pod("odd").on("worker-1"), make_pod("a").on("worker-1"))
    assert ready(world) == ["a"]
    assert_marked(world, caplog)


def test_a_kubelet_restarts_beside_an_unreadable_pod(plant, caplog):
    world = World(workers=1)
    start(world, make_pod("odd"))
    plant(pod_workers.is_mirror)
    inject(world, "kill kubelet/worker-1", "restart kubelet/worker-1")
    start(world, make_pod("a"))
    assert "a" in ready(world)
    assert any(each["reason"] == unreadable.REASON for each in world.all("events"))


def test_kube_proxy_writes_the_rules_of_the_other_services(plant, caplog):
    world = World(workers=1)
    plant(service_ports)
    for name in ("odd", "web"):
        world.create("services", make_service(name).port(80).selects(app="web").obj())
    start(world, make_pod("a"))
    rules = view_of(world).disk("worker-1").note(Rules).text
    assert "default/web" in rules
    assert "default/odd" not in rules
    assert_marked(world, caplog)


def test_a_service_keeps_its_other_endpoints(plant, caplog):
    world = World(workers=1)
    plant(ports_of)
    world.create("services", make_service().port(80).selects(app="web").obj())
    start(world, make_pod("odd"), make_pod("a"))
    slices = [each for each in world.all(SLICES, "default") if each["metadata"]["name"].startswith("web")]
    assert [endpoint["targetRef"]["name"] for each in slices for endpoint in each["endpoints"]] == ["a"]
    assert_marked(world, caplog)


def test_the_other_pods_of_a_lost_node_become_unready(plant, caplog):
    world = World(workers=2)
    start(world, make_pod("odd").on("worker-1"), make_pod("z").on("worker-1"))
    plant(nodelifecycle.not_ready_request)
    inject(world, "kill node/worker-1")
    world.run(60)
    assert ready(world) == ["odd"]
    assert_marked(world, caplog)


def test_a_quota_does_not_fall_and_admission_refuses(plant):
    world = World(workers=1)
    world.create("resourcequotas", {"metadata": {"name": "q", "namespace": "default"}, "spec": {"hard": {"pods": "3"}}})
    start(world, make_pod("odd"))
    plant(quota.usage)
    with pytest.raises(ApiError):
        start(world, make_pod("odd-2"))
    world.patch("resourcequotas", "default", "q", {"spec": {"hard": {"pods": "1"}}})
    world.run(10)
    assert world.get("resourcequotas", "default", "q")["status"] == {"hard": {"pods": "1"}, "used": {"pods": "1"}}


def test_an_unreadable_binding_grants_nothing_and_the_others_apply(plant, caplog):
    world = World(workers=1)
    plant(subjects_of)
    for name in ("odd", "zoe"):
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}
        binding = {"metadata": {"name": name}, "roleRef": role, "subjects": [{"kind": "User", "name": name}]}
        world.create("clusterrolebindings.rbac.authorization.k8s.io", binding)
    world.api("list", "pods", user=User("zoe", ()))
    with pytest.raises(Forbidden):
        world.api("list", "pods", user=User("odd", ()))
    assert len(errors(caplog)) == 1


@pytest.mark.parametrize("function", [policy.isolates, policy.rules_of, by_namespace], ids=lambda each: each.__name__)
def test_an_unreadable_network_policy_allows_nothing(plant, function):
    spec = {"podSelector": {}, "policyTypes": ["Ingress"], "ingress": [{}]}
    policies = [{"metadata": {"name": "odd", "namespace": "default"}, "spec": spec}]

    def decide():
        objects = ListedObjects(lambda resource: policies if resource == POLICIES else [])
        target = policy.Peer("10.0.0.2", make_pod("web").obj())
        return policy.decide(objects, policy.INGRESS, policy.Peer("10.0.0.1"), target, "tcp", 80)

    assert decide().is_allowed
    plant(function)
    assert decide() == (False, ("default/odd",))


def test_dns_answers_from_the_other_slices(lenient_guard, caplog):
    good = make_slice().obj() | {"endpoints": [{"addresses": ["10.0.0.1"]}]}
    odd = make_slice(suffix="0").obj() | {"endpoints": [{}]}
    stored = {"services": [make_service().at("None").obj()], SLICES: [odd, good]}
    response = dns.answer(
        ListedObjects(lambda resource: stored.get(resource, [])), "A", "web.default.svc.cluster.local"
    )
    assert "10.0.0.1" in response.encode()
    assert len(errors(caplog)) == 1


def test_the_ingress_controller_serves_the_other_ingresses_of_a_host(lenient_guard, caplog):
    def make_ingress(name, paths):
        return {"metadata": {"name": name}, "spec": {"rules": [{"host": "shop", "http": {"paths": paths}}]}}

    ingresses = [make_ingress("odd", [None]), make_ingress("web", [{"path": "/a"}])]
    assert [path for path, _, _ in ingress._paths("shop", ingresses)] == ["/a"]
    assert len(errors(caplog)) == 1


def test_the_mark_lasts_until_the_object_is_corrected(lenient_guard, monkeypatch):
    def faulty(pod):
        if pod["metadata"].get("labels", {}).get("shape") == "odd":
            raise RuntimeError("planted")
        return pod_info(pod)

    def marked():
        return list(view_of(world).simulator_gaps.values())

    monkeypatch.setattr("core.kubernetes.scheduler.eventhandlers.pod_info", faulty)
    world = World(workers=1)
    start(world, make_pod("a").label("shape", "odd"))
    for number in range(30):  # more than the spam filter of Events allows
        world.patch("pods", "default", "a", {"metadata": {"annotations": {"edit": str(number)}}})
        world.run(0.1)
    assert marked() == ["Pod default/a"]
    world.run(900)
    assert marked() == ["Pod default/a"]
    world.patch("pods", "default", "a", {"metadata": {"labels": {"shape": "even"}}})
    world.run(10)
    assert ready(world) == ["a"]
    assert marked() == []


@pytest.mark.parametrize("reader", ["handler", "plugin"])
def test_the_scheduler_counts_the_requests_of_an_unreadable_pod(plant, monkeypatch, reader):
    world, has_room = World(workers=1), NodeResourcesFit.filter

    def faulty(plugin, state, pod, node):
        if any(each.key == "default/odd" for each in node.pods.values()):
            raise RuntimeError("planted")
        return has_room(plugin, state, pod, node)

    if reader == "handler":
        plant(pod_info)
    else:
        monkeypatch.setattr(NodeResourcesFit, "filter", faulty)
    start(world, make_pod("odd").asks(cpu="3").on("worker-1"))
    start(world, make_pod("big").asks(cpu="3"), make_pod("small").asks(cpu="100m"))
    assert ready(world) == ["odd", "small"]
    assert world.get("pods", "default", "big")["status"]["phase"] == "Pending"
    world.api("delete", "pods", "default", "odd")
    world.run(60)
    assert ready(world) == ["big", "small"]


def test_an_unreadable_pending_pod_does_not_keep_others_from_a_freed_node(plant, caplog):
    world = World(workers=1)
    start(world, make_pod("odd").asks(cpu="100"), make_pod("z").selects(disk="ssd"))
    plant(NodeResourcesFit, "filter_for")
    plant(Interest, "concerns")
    world.patch("nodes", "", "worker-1", {"metadata": {"labels": {"disk": "ssd"}}})
    world.run(20)
    assert ready(world) == ["z"]
    assert list(view_of(world).simulator_gaps.values()) == ["Pod default/odd"]


def test_the_autoscaler_keeps_the_node_of_a_pod_whose_priority_it_cannot_read(plant):
    world = Autoscaled(workers=2)
    plant(Snapshot, "is_expendable")
    for name, node in (("odd-1", "worker-1"), ("odd-2", "worker-2")):
        world.create("pods", make_pod(name).obj() | {"spec": pod_spec("100m", nodeName=node)})
    world.run(900)
    assert world.size() == 2


@pytest.mark.parametrize(
    ("module", "function"), [(reasons, "exceeded_limit"), (ranking, "requests_of"), (oom, "adjustment_of")]
)
def test_the_kubelet_frees_memory_beside_an_unreadable_pod(plant, module, function):
    world = World(workers=1, members=1)
    size = "9G" if module is oom else "7710M"  # the node has 8 GiB
    start(world, make_pod("odd"))
    plant(getattr(module, function))
    command = ["stress", "--vm", "1", "--vm-bytes", size]
    world.create("pods", kubelet_pods.make_pod("greedy", image="polinux/stress", command=command))
    world.run(30)
    reasons_seen = {each["reason"] for each in world.all("events")}
    assert ("SystemOOM" if module is oom else "Evicted") in reasons_seen
    assert not Failure.objects.exists()


def test_an_unreadable_service_is_marked_instead_of_its_pods(plant, caplog):
    world = World(workers=1)
    plant(ports_of)
    world.create("services", make_service("odd").port(80).selects(app="web").obj())
    start(world, make_pod("a"), make_pod("b"))
    assert_marked(world, caplog)


@pytest.mark.parametrize("odd", ["volume", "claim"])
def test_volume_matching_marks_only_the_unreadable_volume_or_claim(plant, caplog, odd):
    world = World(workers=1)
    plant(volumematching.obstacles)
    shared = {"accessModes": ["ReadWriteOnce"], "storageClassName": "manual"}
    for name in ("odd" if odd == "volume" else "other", "spare"):
        spec = shared | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": f"/{name}"}}
        world.create(VOLUMES, {"metadata": {"name": name}, "spec": spec})
    world.run(1)
    for name in ("odd", "web") if odd == "claim" else ("web",):
        spec = shared | {"resources": {"requests": {"storage": "1Gi"}}}
        world.create(CLAIMS, {"metadata": {"name": name, "namespace": "default"}, "spec": spec})
    world.run(20)
    assert world.get(CLAIMS, "default", "web")["status"]["phase"] == "Bound"
    assert_marked(world, caplog)


def test_a_gateway_serves_its_other_routes(plant, caplog):
    service = make_service().port(80).obj()
    stored = {HTTP_ROUTES: [route(rule("other"), name="odd"), route(rule("web"))], "services": [service]}
    proxy = GatewayProxy(ListedObjects(lambda resource: stored.get(resource, [])))
    plant(attach)
    request = Request("GET", "/", [("Host", "shop.test")])
    choice = proxy.choose(gateway(), 80, request, "10.0.0.1", random.Random(0), is_tls=False)
    assert choice.backend.service == "default/web"
    assert len(errors(caplog)) == 1
