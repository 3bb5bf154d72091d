"""Where Services' addresses come from, and whose each is."""

import pytest

from core.lib.kube.errors import Invalid, NotFound
from core.lib.kube.objects import condition
from core.lib.kube.wellknown import IP_ADDRESSES, SERVICE_CIDRS
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def service(name="web", **spec):
    meta = {"name": name, "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": {"ports": [{"port": 80}], **spec}}


def cidr(name, *ranges):
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "ServiceCIDR",
        "metadata": {"name": name},
        "spec": {"cidrs": list(ranges)},
    }


def owners(world):
    """Each address that is taken, and the Service that has it."""
    return {found["metadata"]["name"]: found["spec"]["parentRef"]["name"] for found in world.all(IP_ADDRESSES)}


@pytest.fixture
def world():
    return World(workers=0)


def test_each_cluster_ip_is_an_object_as_long_as_it_is_in_use(world):
    address = world.create("services", service())["spec"]["clusterIP"]
    world.create("services", service("headless", clusterIP="None"))
    assert owners(world) == {"10.96.0.1": "kubernetes", address: "web"}
    world.patch("services", "default", "web", {"spec": {"type": "ExternalName", "externalName": "example.com"}})
    assert owners(world) == {"10.96.0.1": "kubernetes"}
    world.patch("services", "default", "web", {"spec": {"type": "ClusterIP", "externalName": None}})
    assert "web" in owners(world).values()
    world.api("delete", "services", "default", "web")
    assert owners(world) == {"10.96.0.1": "kubernetes"}


def test_a_dry_run_takes_no_address(world):
    world.api("create", "services", "default", body=service(), options={"dryRun": "All"})
    assert owners(world) == {"10.96.0.1": "kubernetes"}


def test_an_address_that_somebody_reserved_is_taken(world):
    reserved = {"apiVersion": "networking.k8s.io/v1", "kind": "IPAddress", "metadata": {"name": "10.96.0.99"}}
    world.create(IP_ADDRESSES, reserved | {"spec": {"parentRef": {"resource": "gateways", "name": "mine"}}})
    with pytest.raises(Invalid, match="provided IP is already allocated"):
        world.create("services", service(clusterIP="10.96.0.99"))


def test_the_range_is_ready_and_can_be_extended(world):
    world.run(1)
    found = world.get(SERVICE_CIDRS, "", "kubernetes")
    assert found["spec"]["cidrs"] == ["10.96.0.0/12"]
    assert condition(found, "Ready")["message"] == "Kubernetes Service CIDR is ready"
    with pytest.raises(Invalid, match="the provided network does not match the current range"):
        world.create("services", service(clusterIP="192.168.7.9"))
    world.create(SERVICE_CIDRS, cidr("more", "192.168.7.0/28"))
    world.create("services", service(clusterIP="192.168.7.9"))
    assert owners(world)["192.168.7.9"] == "web"


def test_a_range_waits_for_its_last_address_before_it_goes(world):
    world.create(SERVICE_CIDRS, cidr("more", "192.168.7.0/28"))
    world.create("services", service(clusterIP="192.168.7.9"))
    world.run(1)
    world.api("delete", SERVICE_CIDRS, "", "more")
    world.run(30)
    assert condition(world.get(SERVICE_CIDRS, "", "more"), "Ready")["reason"] == "Terminating"
    with pytest.raises(Invalid):
        world.create("services", service("late", clusterIP="192.168.7.8"))
    world.api("delete", "services", "default", "web")
    world.run(15)
    with pytest.raises(NotFound):
        world.get(SERVICE_CIDRS, "", "more")


def test_a_range_within_another_goes_though_its_addresses_are_in_use(world):
    world.create(SERVICE_CIDRS, cidr("part", "10.96.0.0/24"))
    world.run(1)
    world.api("delete", SERVICE_CIDRS, "", "part")
    world.run(15)
    assert [found["metadata"]["name"] for found in world.all(SERVICE_CIDRS)] == ["kubernetes"]
