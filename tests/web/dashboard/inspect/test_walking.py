"""A packet on the diagram: where it stands at each hop, and what the dice said."""

import json
from typing import Any

import pytest

from core.analysis.readmodel import packets
from core.linux.network.rules import Die
from core.linux.network.topology import Hop
from core.web.dashboard.inspect.packet.panel import chains
from core.web.dashboard.inspect.packet.walking import thrown, walk
from core.web.dashboard.inspect.widgets.chains import steps
from tests.support.web.dashboard.demo import moment_of, working_world

pytestmark = pytest.mark.quick

SENT = Hop("worker-1", "pod eth0", "a sends", "a → b", pod="default/a")
RULES = Hop("worker-1", "nat PREROUTING", "a rule", "a → c", dice=(Die(0.4, 0.25), Die(0.1, 0.333)))


def flights(hops: list[Hop]) -> list[Any]:
    return [json.loads(stop.play)[1][0][2][0][0][1:3] for stop in walk(hops)]


def test_a_packet_moves_on_from_where_it_stood() -> None:
    hops = [
        SENT,
        Hop("worker-1", "cni0", "", ""),
        RULES,
        Hop("worker-1", "kube-proxy", "", ""),
        Hop("worker-2", "eth0", "", ""),
        Hop("", "the outside", "", ""),
    ]
    assert flights(hops) == [
        ["pod/worker-1/default/a", "pod/worker-1/default/a"],
        ["pod/worker-1/default/a", "bridge/worker-1"],
        ["bridge/worker-1", "rules/worker-1"],
        ["rules/worker-1", "proxy/worker-1"],
        ["proxy/worker-1", "node/worker-2"],
        ["node/worker-2", "client"],
    ]


def test_both_ends_of_a_wire_are_in_the_light() -> None:
    _, crossing = walk([RULES, Hop("worker-2", "eth0", "", "")])
    assert json.loads(crossing.play)[1][0][1] == ["node/worker-1", "node/worker-2"]


@pytest.mark.parametrize(
    ("dice", "said"),
    [
        ((), ""),
        (RULES.dice, "Random selection: 0.400 is not below 0.25; 0.100 is below 0.333, so this rule matches."),
        ((Die(0.9, 0.5),), "Random selection: 0.900 is not below 0.5, so the last rule applies."),
    ],
    ids=["none", "taken", "left over"],
)
def test_the_dice_are_told(dice: tuple[Die, ...], said: str) -> None:
    assert thrown(dice) == said


@pytest.mark.django_db(transaction=True)
def test_the_way_that_a_packet_took_is_lit_among_the_chains() -> None:
    moment = moment_of(working_world())
    found = packets.read(moment, "", "service/default/web", "", "3")
    taken = [step for step in chains(found) if step.is_taken]
    assert [step.depth for step in taken] == [0, 1]
    assert taken[-1].end.startswith(next(hop for hop in found.walk.hops if hop.dice).packet.partition(" → ")[2])
    widths = [step.width for step in chains(found) if step.depth]
    assert sum(widths) == pytest.approx(100, abs=0.1)
    assert chains(found)[-1].share_text.endswith(" % of connections: matches all the rest")


def test_a_node_without_rules_has_no_chains() -> None:
    assert steps({}, "10.96.0.7") == []
