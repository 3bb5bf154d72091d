"""Two changes of one thing, put together."""

import pytest

from core.terminal.kubectl.manifest.merging import MergeConflict, merge

pytestmark = pytest.mark.quick

BASE = {"replicas": 3, "image": "a", "labels": {"app": "web"}, "args": ["x", "y"]}
MERGED = {
    "who changes nothing takes the other's": (BASE, BASE | {"replicas": 5}, BASE | {"replicas": 5}),
    "what nobody else touched stays one's own": (BASE | {"image": "b"}, BASE, BASE | {"image": "b"}),
    "both are kept": (BASE | {"image": "b"}, BASE | {"replicas": 5}, BASE | {"image": "b", "replicas": 5}),
    "both said the same": (BASE | {"image": "b"}, BASE | {"image": "b"}, BASE | {"image": "b"}),
    "a field is added, another taken away": (
        BASE | {"labels": {"app": "web", "tier": "front"}},
        {name: value for name, value in BASE.items() if name != "image"},
        {"replicas": 3, "labels": {"app": "web", "tier": "front"}, "args": ["x", "y"]},
    ),
    "lists are looked into": (BASE | {"args": ["x", "z"]}, BASE | {"args": ["w", "y"]}, BASE | {"args": ["w", "z"]}),
}


@pytest.mark.parametrize(("mine", "theirs", "both"), MERGED.values(), ids=MERGED)
def test_changes_are_joined(mine: dict, theirs: dict, both: dict) -> None:
    assert merge(BASE, mine, theirs) == (both, [])


def test_where_both_changed_the_same_ones_own_stays_and_it_is_told() -> None:
    made, clashes = merge(BASE, BASE | {"replicas": 4}, BASE | {"replicas": 5})
    assert made["replicas"] == 4
    assert clashes == [MergeConflict("replicas", 4, 5)]
    gone = {name: value for name, value in BASE.items() if name != "image"}
    made, clashes = merge(BASE, BASE | {"image": "b"}, gone)
    assert made["image"] == "b"
    assert clashes == [MergeConflict("image", "b", None)]
    assert merge({"a": [1]}, {"a": [1, 2]}, {"a": []})[1] == [MergeConflict("a", [1, 2], [])]
