"""Endpoints written by hand reach kube-proxy as slices."""

import pytest

from core.kubernetes.controllers.network.endpointslicemirroring import MANAGER
from core.kubernetes.runtime.records import Rules
from core.lib.kube.errors import NotFound
from core.lib.kube.wellknown import MANAGED_BY
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def service(**spec):
    meta = {"name": "extdb", "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": {"ports": [{"port": 3306}], **spec}}


def endpoints(*ips, unready=(), labels=None, annotations=None):
    subset = {"addresses": [{"ip": ip} for ip in ips], "ports": [{"port": 3306}]}
    if unready:
        subset["notReadyAddresses"] = [{"ip": ip} for ip in unready]
    meta = {"name": "extdb", "namespace": "default", "labels": labels or {}, "annotations": annotations or {}}
    return {"apiVersion": "v1", "kind": "Endpoints", "metadata": meta, "subsets": [subset]}


def slices(world):
    found = world.all("endpointslices.discovery.k8s.io", "default")
    return [entry for entry in found if entry["metadata"]["labels"].get(MANAGED_BY) == MANAGER]


def told(world):
    """Each mirrored address, and whether it is ready."""
    return {one["addresses"][0]: one["conditions"]["ready"] for entry in slices(world) for one in entry["endpoints"]}


@pytest.fixture
def world():
    return World(workers=1)


def test_traffic_goes_where_a_person_says(world):
    world.create("services", service())
    world.create("endpoints", endpoints("192.168.50.5", unready=["192.168.50.6"]))
    world.run(5)
    assert told(world) == {"192.168.50.5": True, "192.168.50.6": False}
    assert "192.168.50.5:3306" in world.host.disks["worker-1"].note(Rules).text


def test_a_mirror_follows_and_goes(world):
    world.create("services", service())
    world.create("endpoints", endpoints("192.168.50.5"))
    world.run(1)
    (before,) = slices(world)
    world.patch("endpoints", "default", "extdb", {"subsets": endpoints("192.168.50.7", "2001:db8::7")["subsets"]})
    world.run(1)
    assert told(world) == {"192.168.50.7": True, "2001:db8::7": True}
    assert before["metadata"]["name"] in {entry["metadata"]["name"] for entry in slices(world)}
    world.api("delete", "endpoints", "default", "extdb")
    world.run(1)
    assert slices(world) == []


def test_a_mirror_that_somebody_deletes_comes_back(world):
    world.create("services", service())
    world.create("endpoints", endpoints("192.168.50.5"))
    world.run(1)
    (entry,) = slices(world)
    world.api("delete", "endpointslices.discovery.k8s.io", "default", entry["metadata"]["name"])
    world.run(1)
    assert told(world) == {"192.168.50.5": True}


@pytest.mark.parametrize(
    "written",
    [
        {"labels": {"endpointslice.kubernetes.io/skip-mirror": "true"}},
        {"annotations": {"control-plane.alpha.kubernetes.io/leader": "{}"}},
    ],
    ids=["asked not to", "a leader election"],
)
def test_some_endpoints_are_nobodys_traffic(world, written):
    world.create("services", service())
    world.create("endpoints", endpoints("192.168.50.5", **written))
    world.run(1)
    assert slices(world) == []


def test_endpoints_without_a_service_are_not_mirrored_until_there_is_one(world):
    world.create("endpoints", endpoints("192.168.50.5"))
    world.run(1)
    assert slices(world) == []
    world.create("services", service())
    world.run(1)
    assert told(world) == {"192.168.50.5": True}
    world.patch("services", "default", "extdb", {"spec": {"selector": {"app": "db"}}})
    world.run(1)
    assert slices(world) == []


def test_more_than_a_thousand_are_cut_and_said(world):
    world.create("services", service())
    world.create("endpoints", endpoints(*(f"192.168.{n // 250}.{n % 250 + 1}" for n in range(1003))))
    world.run(1)
    assert len(told(world)) == 1000
    (event,) = (event for event in world.all("events") if event["reason"] == "TooManyAddressesToMirror")
    assert event["message"].endswith("3 addresses were skipped")


def test_an_older_mirror_of_a_deleted_service_goes_with_its_endpoints(world):
    world.create("services", service())
    world.create("endpoints", endpoints("192.168.50.5"))
    world.run(1)
    world.api("delete", "services", "default", "extdb")
    world.run(1)
    assert slices(world) == []
    with pytest.raises(NotFound):
        world.get("services", "default", "extdb")


def test_subsets_with_the_same_ports_share_a_slice(world):
    subsets = [
        *endpoints("192.168.50.5", "192.168.50.6")["subsets"],
        *endpoints("192.168.50.6", "192.168.50.7")["subsets"],
    ]
    world.create("services", service())
    world.create("endpoints", endpoints() | {"subsets": subsets})
    world.run(1)
    (entry,) = slices(world)
    assert [each["addresses"] for each in entry["endpoints"]] == [["192.168.50.5"], ["192.168.50.6"], ["192.168.50.7"]]
