"""What the panels and the card say about each role."""

from html import unescape

import pytest

from core.lib.kube.manual_roles import ManualRole
from core.web.dashboard.inspect.fault.panel import predict
from tests.support.analysis.manual_roles import view_of
from tests.support.web.dashboard.by_hand import BASE, card, world_with

pytestmark = pytest.mark.django_db(transaction=True)

CARDS = {
    ManualRole.REPLICA_SET: (
        "You are the ReplicaSet controller",
        "Create or delete Pods until the number is right.",
        "watches ReplicaSets, and each has the right number of Pods.",
    ),
    ManualRole.SCHEDULER: (
        "You are the scheduler",
        "Choose a node for a waiting Pod.",
        "watches for Pods without a node, and there are none.",
    ),
    ManualRole.ENDPOINT_SLICE: (
        "You are the EndpointSlice controller",
        "Send traffic only to ready Pods.",
        "watches each Service's Pods, and all endpoints are up to date.",
    ),
    ManualRole.NODE_LIFECYCLE: (
        "You are the node lifecycle controller",
        "Mark the nodes that stop reporting.",
        "watches the nodes' heartbeats, and no node needs a change.",
    ),
}


def panel(client, subject):
    return unescape(client.get(f"{BASE}inspect/{subject}").text)


@pytest.mark.parametrize("role", ManualRole)
def test_each_card_has_only_the_words_of_its_own_role(client, role):
    world_with(*ManualRole)
    html = unescape(card(client, role))
    shown = [text for texts in CARDS.values() for text in texts if text in html]
    assert shown == list(CARDS[role])


def test_the_list_of_roles_says_what_each_loop_does(client):
    world_with()
    html = panel(client, "by-hand/")
    assert "Your decisions are real API requests." in html
    assert "Counts the Pods of each ReplicaSet" in html
    assert "lists the ready ones as its endpoints" in html


def test_a_controller_that_you_took_over_is_not_reported_as_failed(client):
    world_with(ManualRole.REPLICA_SET)
    html = panel(client, "controller/replicaset")
    assert "Who does its work?" in html
    assert "Why is it not reconciling?" not in html


@pytest.mark.parametrize("roles", [(), (ManualRole.SCHEDULER,)], ids=["no role", "a role"])
def test_a_prediction_says_that_it_does_none_of_your_work(roles):
    view = view_of(world_with(*roles))
    remarks = " ".join(predict(view, "kill/node/worker-2").rows["remarks"])
    assert ("assumes that you do none of the work" in remarks) == bool(roles)
