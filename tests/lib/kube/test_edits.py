"""How an edit is split into settings, and reverted."""

import pytest

from core.lib.kube.edits import reverted, single_edits

pytestmark = pytest.mark.quick

A, B, C = ({"name": name} for name in "abc")


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ({"env": [A, B]}, {}, [{"env": [B]}, {"env": [A]}]),
        ([A, C], [A, B, C], [[A, B, C]]),
        ([A, B], [B, A], [[B, A]]),
        ({"limits": {"cpu": 1, "memory": 2}}, {}, [{"limits": {"memory": 2}}, {"limits": {"cpu": 1}}]),
        ({"probe": {"port": 1, "path": "/"}}, {}, [{}]),
        ({"selector": {"ap": "a"}}, {"selector": {"app": "a"}}, [{"selector": {"app": "a"}}]),
        (["-p", "1"], ["-q", "2"], [["-q", "2"]]),
        (A, None, [None]),
        (A, A, []),
    ],
)
def test_an_edit_is_split_into_settings(before, after, expected):
    assert list(single_edits(before, after)) == expected


def test_reverting_a_taint_keeps_a_later_one():
    assert reverted(None, [{"key": "a"}], [{"key": "b"}, {"key": "a"}]) == [{"key": "b"}]
