"""Informers: a copy that follows, indexes that agree with it, handlers that miss nothing."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.kubernetes.client import Informers
from core.lib.kube.objects import Key
from tests.support.kubernetes.client.script import Happened, Script, by_node, pod


@pytest.fixture
def script() -> Script:
    return Script([pod("a", "n1"), pod("b", "n2")])


def test_existing_objects_reach_a_new_handler_at_once(script):
    seen = []
    Informers(script)("pods").add_event_handler(lambda event: seen.append((event.type, event.key.name)))
    assert seen == [("ADDED", "a"), ("ADDED", "b")]


def test_changes_arrive_in_order_and_once(script):
    informers, seen = Informers(script), []
    informers("pods").add_event_handler(lambda event: seen.append((event.type, event.key.name)))
    script.events = [
        Happened("MODIFIED", Key("default", "a"), pod("a", "n2", 2), revision=2),
        Happened("DELETED", Key("default", "b"), pod("b", "n2", 3), revision=3),
    ]
    assert informers.catch_up() == 2
    assert informers.catch_up() == 0
    assert seen[2:] == [("MODIFIED", "a"), ("DELETED", "b")]


def test_indexes_follow_the_objects(script):
    informers = Informers(script)
    pods = informers("pods", node=by_node)
    script.events = [Happened("MODIFIED", Key("default", "a"), pod("a", "n2", 2), revision=2)]
    informers.catch_up()
    assert [obj["metadata"]["name"] for obj in pods.by_index("node", "n2")] == ["b", "a"]
    assert pods.by_index("node", "n1") == []


def test_a_gap_is_closed_by_listing_again(script):
    informers, seen = Informers(script), []
    informers("pods").add_event_handler(lambda event: seen.append((event.type, event.key.name)))
    script.listed, script.revision, script.compacted = [pod("a", "n1", 1), pod("c", "n1", 9)], 9, True
    informers.catch_up()
    assert seen[2:] == [("DELETED", "b"), ("ADDED", "c")]
    assert informers.revision == 9


def test_a_handler_taken_away_hears_no_more(script):
    informers, seen = Informers(script), []
    remove = informers("pods").add_event_handler(lambda event: seen.append(event.key.name))
    remove()
    script.events = [Happened("DELETED", Key("default", "b"), pod("b"), revision=3)]
    informers.catch_up()
    assert seen == ["a", "b"]


def test_resync_tells_of_every_object_again(script):
    informers, seen = Informers(script), []
    pods = informers("pods")
    pods.add_event_handler(lambda event: seen.append(event.type))
    pods.resync()
    assert seen == ["ADDED", "ADDED", "MODIFIED", "MODIFIED"]


def test_an_object_is_found_by_its_key_as_people_write_it(script):
    script.listed.append({"metadata": {"name": "n1"}})
    pods = Informers(script)("pods")
    assert pods.by_key("default/a") is pods.get("default", "a") is script.listed[0]
    assert pods.by_key("n1") is script.listed[2]
    assert pods.by_key("default/z") is None


def test_an_index_may_come_after_the_objects(script):
    informers = Informers(script)
    informers("pods")
    assert informers("pods", node=by_node).by_index("node", "n1") == [script.listed[0]]


def test_who_asks_for_one_value_hears_of_objects_that_come_and_go(script):
    informers, seen = Informers(script), []
    remove = informers("pods", node=by_node).add_indexed_handler(
        "node", "n2", lambda event: seen.append(event.key.name)
    )
    script.happens("MODIFIED", pod("a", "n2", 2), script.listed[0])
    script.happens("MODIFIED", pod("b", "n1", 3), script.listed[1])
    script.happens("MODIFIED", pod("b", "n3", 4), pod("b", "n1", 3))
    informers.catch_up()
    assert seen == ["b", "a", "b"]
    informers.resync()
    assert seen == ["b", "a", "b", "a"]
    remove()
    informers.resync()
    assert len(seen) == 4


def test_the_end_of_what_nobody_knew_is_not_told(script):
    informers, seen = Informers(script), []
    informers("pods").add_event_handler(lambda event: seen.append(event.key.name))
    script.happens("DELETED", pod("z"))
    assert informers.catch_up() == 1
    assert seen == ["a", "b"]


def test_a_late_informer_is_not_told_again_what_its_list_holds(script):
    informers, seen = Informers(script), []
    informers("nodes")
    script.listed.append(pod("c", "n1", 2))
    script.happens("ADDED", script.listed[2])
    informers("pods").add_event_handler(lambda event: seen.append(event.key.name))
    assert informers.catch_up() == 0
    assert seen == ["a", "b", "c"]


NAMES = st.sampled_from("abc")
NODES = st.sampled_from(["n1", "n2"])


@given(st.lists(st.tuples(NAMES, NODES | st.none())), st.integers(0, 9))
def test_whether_watched_or_listed_the_copy_is_the_same(changes, gap):
    script = Script()
    informers, stored, heard = Informers(script), {}, {}
    pods = informers("pods", node=by_node)
    pods.add_event_handler(lambda event: heard.__setitem__(event.key.name, event.type != "DELETED"))
    for at, (name, node) in enumerate(changes):
        old = stored.pop(name, None)
        if node is not None:
            stored[name] = pod(name, node, script.revision + 1)
            script.happens("MODIFIED" if old else "ADDED", stored[name], old)
        elif old:
            script.happens("DELETED", old, old)
        script.listed, script.compacted = list(stored.values()), at == gap
        informers.catch_up()
    assert sorted(obj["metadata"]["name"] for obj in pods) == sorted(stored)
    assert {name for name, is_there in heard.items() if is_there} == stored.keys()
    for node in ("n1", "n2"):
        there = {name for name, obj in stored.items() if by_node(obj) == [node]}
        assert {obj["metadata"]["name"] for obj in pods.by_index("node", node)} == there
