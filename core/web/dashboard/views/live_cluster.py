"""The cluster that the home page shows live, and the buttons that break it."""

from collections.abc import Iterable
from dataclasses import dataclass

from core.lib.language import tr
from core.models import State
from core.simulator.engine.lifecycle.status import Status
from core.web.dashboard.views.cards import Card

DEMO = "demo"
NODES_MAX = 20  # a larger cluster would make the home page slow to open


@dataclass(frozen=True, slots=True)
class Button:
    """A fault or its recovery. `id` is the same for both, so the button keeps the focus when it changes."""

    id: str
    verb: str
    target: str
    label: str


@dataclass(frozen=True, slots=True)
class LiveCluster:
    """The cluster's name and its buttons."""

    name: str
    buttons: list[Button]


def live_cluster(cards: Iterable[Card]) -> LiveCluster | None:
    """Choose the demo cluster, or else the newest.

    Showing a suspended cluster resumes it, so one with a chaos experiment on hold is left out.
    """
    suitable = [card for card in cards if len(card.status["nodes"]) <= NODES_MAX and not card.waits]
    if not suitable:
        return None
    card = max(suitable, key=lambda card: (card.cluster.name == DEMO, card.cluster.pk))
    buttons = (_node_button(card), _member_button(card.status["etcd"]["members"]))
    return LiveCluster(card.cluster.name, [button for button in buttons if button])


def _node_button(card: Card) -> Button | None:
    """Restart a stopped node, or else kill the worker that has the most Pods."""
    nodes = card.status["nodes"]
    if stopped := [node["name"] for node in nodes if node["state"] == State.STOPPED]:
        return Button("break-node", "restart", f"node/{stopped[0]}", tr("Restart node {name}", name=stopped[0]))
    control_plane = {member.get("machine") for member in card.status["etcd"]["members"]}
    workers = [node["name"] for node in nodes if node["state"] == State.RUNNING and node["name"] not in control_plane]
    if not workers:
        return None
    name = max(workers, key=lambda name: card.pods_by_node.get(name, 0))
    return Button("break-node", "kill", f"node/{name}", tr("Kill node {name}", name=name))


def _member_button(members: list[Status]) -> Button | None:
    """Restart a stopped etcd member, or else kill the leader."""
    if stopped := [member["name"] for member in members if member["state"] == State.STOPPED]:
        return Button("break-etcd", "restart", stopped[0], tr("Restart {name}", name=stopped[0]))
    if leaders := [member["name"] for member in members if member["role"] == "leader"]:
        return Button("break-etcd", "kill", leaders[0], tr("Kill the leader, {name}", name=leaders[0]))
    return None
