"""The EndpointSlice controller's job by hand."""

import pytest

from core.analysis.by_hand import BadAction
from core.analysis.by_hand.model import Outlook
from core.analysis.gaps.inventory import SLICES
from core.kubernetes.controllers.network import endpointslice
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import clone, key_of, labels_of
from core.lib.kube.wellknown import SERVICE_NAME, ZONE
from tests.support.analysis.by_hand import Player
from tests.support.analysis.manual_roles import do
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import pod, service
from tests.support.linux.programs.node.shell import on_node
from tests.support.web.dashboard.hand import kubectl

pytestmark = pytest.mark.django_db


@pytest.fixture
def player():
    return Player(ManualRole.ENDPOINT_SLICE)


def slices_of(player, name="web"):
    slices = player.world.all(SLICES, "default")
    return [each for each in slices if labels_of(each)[SERVICE_NAME] == name]


def endpoints_of(player, name="web"):
    return [endpoint for each in slices_of(player, name) for endpoint in each["endpoints"] or ()]


def add_unready_pod(player):
    lone = pod()
    lone["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 81}}
    player.world.create("pods", lone)
    player.world.run(5)


def served_by(player):
    """Return the Pods that the rules of a node lead to."""
    rules, _ = on_node(player.world, "worker-1", "iptables-save")
    pods = player.world.all("pods", "default")
    addresses = {str(key_of(each)): each["status"]["podIP"] for each in pods}
    return {key for key, address in addresses.items() if f"--to-destination {address}:80" in rules}


def other(player, title):
    return next(item for item in player.work().others if item.title == title)


def test_a_ready_pod_is_added_as_the_real_controller_would_add_it(player):
    player.scale(3)
    ((_, detail, labels),) = player.items()
    assert (detail, labels) == ("ready; not listed in web", ["Add to web"])
    assert player.work().items[0].choices[0].target == "service/default/web"

    assert player.finish_work() == ["add-endpoint"]

    assert [each["conditions"]["ready"] for each in endpoints_of(player)] == [True] * 3
    assert player.hand_back(SLICES) == []


def test_the_endpoints_of_deleted_pods_are_removed_and_a_placeholder_remains(player):
    player.scale(0)
    player.world.run(10)
    assert [each[1:] for each in player.items()] == [
        ("deleted, but still listed in web", ["Remove from web"]),
    ] * 2

    assert player.finish_work() == ["remove-endpoint"] * 2

    assert (len(slices_of(player)), endpoints_of(player)) == (1, [])
    assert player.hand_back(SLICES) == []


def test_a_new_service_gets_slices_of_limited_size_with_its_named_target_port(player, monkeypatch):
    monkeypatch.setattr(endpointslice, "ENDPOINTS_MAX", 1)
    player.world.create("services", service("named", ports=[{"port": 8080, "targetPort": "http"}]))

    assert player.finish_work() == ["add-endpoint"] * 2

    assert [each["ports"][0]["port"] for each in slices_of(player, "named")] == [80, 80]
    assert player.hand_back(SLICES) == []


def test_a_service_without_pods_needs_an_empty_slice(player):
    player.world.create("services", service("empty", {"app": "none"}))
    assert player.items() == [("empty", "has no EndpointSlice yet", ["Create an EndpointSlice"])]
    assert player.finish_work() == ["update-slices"]
    assert player.hand_back(SLICES) == []


def test_a_changed_port_is_work(player):
    player.world.patch(
        "services",
        "default",
        "web",
        {"spec": {"ports": [{"port": 80, "targetPort": 81}]}},
    )
    assert player.finish_work() == ["update-slices"]
    assert [each["ports"][0]["port"] for each in slices_of(player)] == [81]
    assert player.hand_back(SLICES) == []


def test_differences_that_change_no_traffic_can_be_removed_too(player):
    add_unready_pod(player)
    player.world.patch("nodes", "", "worker-1", {"metadata": {"labels": {ZONE: "moved"}}})
    player.world.patch("services", "default", "web", {"metadata": {"labels": {"tier": "front"}}})
    assert player.work().items == ()

    for title in ("web", "lone"):
        player.send(str(other(player, title).choices[0].action))

    assert player.hand_back(SLICES) == []


def test_you_can_list_an_unready_pod_as_ready_and_then_must_correct_it(player):
    add_unready_pod(player)
    action = str(other(player, "lone").choices[1].action)
    assert player.preview(action).outlook is Outlook.HARMFUL

    assert player.send(action).endswith(
        "web would use a Pod that should get no requests (not ready).",
    )

    assert player.items() == [
        ("lone", "not ready; listed as ready in web", ["List as not ready", "Remove from web"]),
    ]
    assert player.finish_work() == ["mark-endpoint-not-ready"]
    assert player.hand_back(SLICES) == []


def test_removing_a_ready_pod_is_harmful(player):
    message = player.send(f"remove-endpoint default/web {player.web_pods()[0]}")
    assert message.endswith("A ready Pod would get no requests. web would have 1 ready endpoint.")
    assert len(endpoints_of(player)) == 1


def test_requests_follow_the_endpoints_that_you_choose(player):
    first, second = player.web_pods()
    player.send(f"remove-endpoint default/web {first}")
    assert served_by(player) == {second}

    shown = player.preview(f"add-endpoint default/web {first}")
    assert "web would send requests to this Pod" in shown.consequence
    player.send(f"add-endpoint default/web {first}")

    assert served_by(player) == {first, second}


def test_a_pod_on_a_stopped_node_is_a_bad_endpoint_although_it_is_marked_as_ready(player):
    key = player.web_pods()[0]
    node = player.pod(key.partition("/")[2])["spec"]["nodeName"]
    do(player.world, f"kill node/{node}", wait=1)

    assert "Warning" not in player.send(f"remove-endpoint default/web {key}")
    assert player.send(f"add-endpoint default/web {key}").endswith(
        f"it is marked as ready, but {node} is down.",
    )


def test_an_endpoint_without_a_pod_stays_until_you_remove_it(player):
    edited = clone(slices_of(player)[0])
    edited["endpoints"].append({"addresses": ["10.9.9.9"]})
    player.world.api("update", SLICES, "default", edited["metadata"]["name"], edited)
    player.send(f"remove-endpoint default/web {player.web_pods()[0]}")
    assert player.items()[0] == (
        "10.9.9.9",
        "not a Pod, but still listed in web",
        ["Remove from web"],
    )

    assert player.finish_work() == ["remove-endpoint", "add-endpoint"]
    assert player.hand_back(SLICES) == []


def test_an_action_that_changes_nothing_says_so(player):
    with pytest.raises(BadAction, match="already have this change"):
        player.send(f"add-endpoint default/web {player.web_pods()[0]}")


def test_dns_returns_the_pods_that_you_add_to_a_headless_service(player):
    player.world.create("services", service("peers", clusterIP="None"))
    player.world.create("pods", make_pod("client").image("nginx:1.27").obj())
    player.world.run(3)
    added, other = (player.pod(key.partition("/")[2]) for key in player.web_pods())
    action = f"add-endpoint default/peers {key_of(added)}"
    assert player.preview(action).consequence == "DNS would return this Pod's address for peers."

    player.send(action)

    found = kubectl(player.world, "exec client -- getent hosts peers").split()
    assert added["status"]["podIP"] in found
    assert other["status"]["podIP"] not in found


def test_removing_the_address_of_a_replaced_pod_is_not_harmful(player):
    player.world.create("pods", pod("db-0"))
    player.world.run(3)
    player.finish_work()
    player.world.api("delete", "pods", "default", "db-0")
    player.world.run(3)
    player.world.create("pods", pod("db-0"))
    player.world.run(3)

    shown = player.preview("remove-endpoint default/web default/db-0")

    assert (shown.outlook, shown.consequence) == (Outlook.FINE, "web would have 2 ready endpoints.")


def test_a_pod_that_is_only_published_as_ready_is_not_called_ready(player):
    player.world.patch("services", "default", "web", {"spec": {"publishNotReadyAddresses": True}})
    add_unready_pod(player)
    assert player.items() == [("lone", "not ready; not listed in web", ["Add to web"])]
    shown = player.preview("add-endpoint default/web default/lone")
    assert shown.outlook is Outlook.FINE
    assert "publishNotReadyAddresses" in shown.consequence

    player.finish_work()

    assert "default/lone" in served_by(player)
    removal = player.preview("remove-endpoint default/web default/lone")
    assert "A ready Pod" not in removal.consequence
    assert player.hand_back(SLICES) == []
