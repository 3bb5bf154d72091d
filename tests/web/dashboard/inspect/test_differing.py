"""What a reader is told of two versions of an object."""

from typing import Any

import pytest

from core.terminal.kubectl.field_diff import differences

pytestmark = pytest.mark.quick

PAIRS: dict[str, tuple[Any, Any, list[tuple[str, Any, Any]]]] = {
    "the same": ({"a": [1, {"b": 2}]}, {"a": [1, {"b": 2}]}, []),
    "a field deep inside": ({"a": {"b": [{"c": 1}]}}, {"a": {"b": [{"c": 2}]}}, [("a.b[0].c", 1, 2)]),
    "a field that is new": ({}, {"a": {"b": 1}}, [("a", None, {"b": 1})]),
    "a longer list": ({"a": [1]}, {"a": [1, 2]}, [("a", [1], [1, 2])]),
    "what always differs": ({"metadata": {"resourceVersion": "1"}}, {"metadata": {"resourceVersion": "2"}}, []),
    "no object at all": (None, {"a": 1}, [("", None, {"a": 1})]),
}


@pytest.mark.parametrize(("before", "after", "found"), PAIRS.values(), ids=PAIRS)
def test_only_what_differs_is_told(before: Any, after: Any, found: list[tuple[str, Any, Any]]) -> None:
    assert list(differences(before, after)) == found
