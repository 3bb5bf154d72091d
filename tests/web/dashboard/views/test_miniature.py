"""The small picture on a card: everything has its place, and nothing leaves the picture."""

import pytest

from core.web.dashboard.views.miniature import NODES_MAX, Tile, disc, miniature, ring, tile
from tests.support.web.dashboard.scene import member

pytestmark = pytest.mark.quick

LOOKS = {
    "leader": (member("etcd-0", "leader"), "leader", "L"),
    "learner": (member("etcd-0", "learner"), "learner", "∅"),
    "stopped": (member("etcd-0", None, state="stopped"), "down", "✕"),
    "paused": (member("etcd-0", "leader", state="paused"), "down", "Ⅱ"),
}


@pytest.mark.parametrize(("row", "look", "letter"), LOOKS.values(), ids=LOOKS)
def test_member_is_drawn_as_it_is(row: dict, look: str, letter: str) -> None:
    assert disc(row, 1, 2) == (1, 2, look, letter)


def test_members_stand_in_a_ring_and_one_in_its_middle() -> None:
    assert ring(1) == [(56, 56)]
    assert ring(3) == [(56, 26), (82, 71), (30, 71)]


@pytest.mark.parametrize("count", [1, 3, 4, 6, 7, 12])
def test_nodes_fill_the_field_and_their_pods_stay_within(count: int) -> None:
    tiles: list[Tile] = [tile(number, count, is_ready=True, tones=["ok"] * 200) for number in range(count)]
    assert len({(one.x, one.y) for one in tiles}) == count
    for one in tiles:
        assert one.x + one.width <= 344
        assert one.y + 28 <= 112
        assert all(one.x < dot.x and dot.x + 5 < one.x + one.width for dot in one.dots)
        assert all(one.y < dot.y and dot.y + 5 < one.y + 28 for dot in one.dots)


def test_nodes_without_room_are_counted() -> None:
    nodes = [{"name": f"worker-{number}", "ready": number > 1} for number in range(1, NODES_MAX + 4)]
    small = miniature([member("etcd-0", "leader")], nodes, {"worker-2": ["wait", "ok"]})
    assert (len(small.nodes), small.more) == (NODES_MAX, 3)
    assert [one.is_ready for one in small.nodes[:2]] == [False, True]
    assert [dot.tone for dot in small.nodes[1].dots] == ["ok", "wait"]
