"""Objects that the API server accepts, and that once made a reader or a component fail. Each gets the right result."""

import json
import re

import pytest
from django.urls import reverse

from core.kubernetes.proxy.services import service_ports
from core.lib.apimachinery.clienttime import to_client_time
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.objects import condition, key_of
from core.lib.kube.pods import pod_cidr, workload_of
from core.lib.kube.requests import PatchType
from core.lib.kube.storage import mounted_on
from core.simulator.faults import act
from core.web.dashboard.feed import compact
from tests.support.hostile.lives import limiting_requests
from tests.support.hostile.samples import CLAIM, CONTENTS, POD
from tests.support.kubernetes.autoscaling import Autoscaled
from tests.support.readers.states import paused
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SLICES = "endpointslices.discovery.k8s.io"


@pytest.fixture(autouse=True)
def no_errors(caplog):
    yield
    assert [record.getMessage() for record in caplog.get_records("call") if record.levelname == "ERROR"] == []


def create(world, resource, name, **fields):
    return world.create(resource, {"metadata": {"namespace": "default", "name": name}} | fields)


def read(client, world, route, *arguments):
    paused(world.cluster, world.now)
    response = client.get(reverse(route, args=[world.cluster.name, *arguments]))
    assert response.status_code == 200
    return response


def mounting(claim, **spec):
    return POD | {"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": claim}}]} | spec


def without_times(fields):
    return {name: value for name, value in fields.items() if not name.endswith("Time")}


def test_only_the_pod_whose_claim_name_has_a_slash_is_pending(client):
    world = Autoscaled()
    create(world, "persistentvolumeclaims", "data", spec=CLAIM)
    create(world, "pods", "assigned", spec=mounting("storage/data", nodeName="worker-1"))
    create(world, "pods", "wrong", spec=mounting("storage/data"))
    create(world, "pods", "right", spec=mounting("data"))
    world.run(15)
    assert world.pending() == ["pod/default/wrong"]
    assert world.get("pods", "default", "right")["status"]["phase"] == "Running"
    assert 'persistentvolumeclaim "storage/data" not found' in kubectl(world, "events --for pod/wrong")
    for route in ("application", "outlook", "text"):
        read(client, world, route)


def test_a_node_whose_first_range_is_ipv6_is_drawn_without_a_count_of_addresses(client):
    world = World(members=1, workers=1)
    manifest = b"""{apiVersion: v1, kind: Node, metadata: {name: six},
        spec: {podCIDR: "fd00::/64", podCIDRs: ["fd00::/64", 10.9.0.0/24]}}"""
    assert "the simulated network is IPv4 only" in kubectl(world, "create -f -", stdin=b"---\n" + manifest)
    world.run(1)
    assert '"six"' in read(client, world, "snapshot").text
    counts = {key_of(node).name: compact.node(node).get("addresses") for node in world.all("nodes")}
    assert counts == {"six": None, "worker-1": 253}


@pytest.mark.parametrize(("cidr", "address"), [("10.9.0.5/24", "10.9.0.2"), ("fd00::/64", None)])
def test_a_kubelet_gives_addresses_only_from_an_ipv4_range(cidr, address):
    world = World(members=1, workers=1)
    world.api("delete", "nodes", "", "worker-1")
    world.create("nodes", {"metadata": {"name": "worker-1"}, "spec": {"podCIDR": cidr}})
    create(world, "pods", "web", spec=POD | {"nodeName": "worker-1"})
    world.run(15)
    assert world.get("pods", "default", "web")["status"].get("podIP") == address


@pytest.mark.parametrize("reference", [{"kind": "Pod", "name": "web"}, {"kind": "Pod"}])
def test_an_endpoint_with_a_partial_reference_is_listed(client, reference):
    world = World(members=1, workers=1)
    create(world, "services", "manual", spec={"ports": [{"port": 80}]})
    subset = {"addresses": [{"ip": "10.244.1.77", "targetRef": reference}], "ports": [{"port": 80}]}
    create(world, "endpoints", "manual", subsets=[subset])
    world.run(1)
    panel = read(client, world, "inspect-subject", "service", "default/manual").text
    assert "10.244.1.77" in panel
    assert ("default/web" in panel) == ("name" in reference)
    for route in ("snapshot", "text"):
        read(client, world, route)


def test_kube_proxy_ignores_a_port_without_a_number():
    world = World(members=1, workers=1)
    create(world, "services", "manual", spec={"ports": [{"port": 80}]})
    for name, address, port in (("a", "10.244.1.77", {}), ("b", "10.244.1.78", {"port": 80})):
        metadata = {"namespace": "default", "name": name, "labels": {"kubernetes.io/service-name": "manual"}}
        content = {"addressType": "IPv4", "endpoints": [{"addresses": [address]}], "ports": [port]}
        world.create(SLICES, {"metadata": metadata} | content)
    world.run(2)
    (port,) = service_ports(world.get("services", "default", "manual"), world.all(SLICES))
    assert [endpoint.address for endpoint in port.endpoints] == ["10.244.1.78:80"]


def test_a_machine_may_have_a_time_in_lowercase(client):
    world = Autoscaled()
    machine = {"name": "worker-9", "phase": "Starting", "image": "a", "createdAt": "2027-01-01t00:00:00.5z"}
    patch = json.dumps({"status": {"machines": [machine]}})
    assert "patched" in kubectl(world, f"patch nodepool worker --subresource=status --type=merge -p '{patch}'")
    world.fault("kill", "cloud-controller-manager")
    world.api("patch", NODE_POOLS, "", "worker", json.loads(patch), subresource="status", patch_type=PatchType.MERGE)
    assert '"start":1798761600.5' in read(client, world, "snapshot").text
    for route in ("outlook", "text"):
        read(client, world, route)
    served = to_client_time(world.get(NODE_POOLS, "", "worker"), 60)
    assert served["status"]["machines"] == [machine]
    world.run(15)


def test_the_cluster_autoscaler_accepts_conditions_without_times():
    world = Autoscaled()
    world.fault("kill", "cluster-autoscaler")
    world.deploy(3, "1500m")
    world.run(5)
    for component in ("scheduler", "controller-manager", "kubelet/worker-1"):  # they would write the times again
        world.fault("kill", component)
    for resource in ("nodes", "pods"):
        for obj in world.all(resource):
            conditions = [without_times(each) for each in obj["status"]["conditions"]]
            body = obj | {"status": obj["status"] | {"conditions": conditions}}
            world.api("update", resource, *key_of(obj), body, subresource="status")
    world.fault("restart", "cluster-autoscaler")
    world.run(30)
    assert not condition(world.get("nodes", "", "worker-1"), "Ready").get("lastTransitionTime")
    assert world.size() == 2


def test_kubectl_describes_a_cron_job_whose_active_job_has_no_name():
    world = World(members=1, workers=1)
    cron_job = create(world, "cronjobs.batch", "a", **CONTENTS["cronjobs.batch"])
    act(world.cluster, "kill", "controller-manager", now=world.clock.now)
    status = {"active": [{"kind": "Job"}, {"name": "b"}]}
    world.api("update", "cronjobs.batch", "default", "a", cron_job | {"status": status}, subresource="status")
    assert re.search(r"Active Jobs: +, b", kubectl(world, "describe cronjob a"))


def test_a_pod_with_an_address_but_no_node_gets_no_packet(client):
    world = World(members=1, workers=1)
    pod = create(world, "pods", "a", spec=POD | {"schedulerName": "none"})
    status = {"phase": "Running", "podIP": "10.244.1.9", "podIPs": [{"ip": "10.244.1.9"}]}
    world.api("update", "pods", "default", "a", pod | {"status": status}, subresource="status")
    world.run(1)
    panel = read(client, world, "inspect-subject", "packet", "node/worker-1,pod/default/a,,1")
    assert "Pod default/a has no IP address yet" in panel.text


def test_the_kubelet_releases_the_disk_of_a_pod_that_a_finalizer_keeps():
    world = World(members=1, workers=1)
    create(world, "persistentvolumeclaims", "data", spec=CLAIM)
    create(world, "pods", "kept", spec=mounting("data"))
    world.patch("pods", "default", "kept", {"metadata": {"finalizers": ["example.org/keep"]}})
    world.run(5)
    assert mounted_on(world.get("nodes", "", "worker-1"))
    with limiting_requests(world, 300):
        world.api("delete", "pods", "default", "kept")
        world.run(40)
    assert mounted_on(world.get("nodes", "", "worker-1")) == []


@pytest.mark.parametrize(("kind", "name"), [("StatefulSet", "a/b"), ("apps/StatefulSet", "a")])
def test_a_pod_whose_owner_has_a_slash_is_its_own_workload(kind, name):
    owner = {"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": "1", "controller": True}
    assert (
        workload_of({"metadata": {"namespace": "default", "name": "a", "ownerReferences": [owner]}}) == "Pod/default/a"
    )


def test_a_stored_node_whose_range_is_malformed_has_none():
    assert pod_cidr({"spec": {"podCIDR": "a/b", "podCIDRs": ["10.9.0.0/24"]}}) == ""
