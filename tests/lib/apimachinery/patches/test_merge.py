"""Merge patches, as RFC 7386 has them."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.lib.apimachinery.patches import apply_patch, merge
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY

PODS = REGISTRY["pods"]


@pytest.mark.parametrize(
    ("current", "patch", "expected"),
    [
        pytest.param({"a": 1}, {"a": None}, {}, id="null deletes"),
        pytest.param({"a": {"b": 1}}, {"a": {"c": 2}}, {"a": {"b": 1, "c": 2}}, id="objects merge"),
        pytest.param({"a": [1, 2]}, {"a": [3]}, {"a": [3]}, id="lists are replaced"),
        pytest.param({"a": 1}, {"a": {"b": None}}, {"a": {}}, id="nulls in new objects vanish"),
    ],
)
def test_merge_patch(current, patch, expected):
    assert apply_patch(PODS, PatchType.MERGE, current, patch) == expected


VALUES = st.recursive(
    st.booleans() | st.integers(-9, 9) | st.text("ab", max_size=2),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.text("ab", max_size=2), inner, max_size=3),
    max_leaves=8,
)

OBJECTS = st.dictionaries(st.text("abc", max_size=2), VALUES, max_size=4)


@given(OBJECTS, OBJECTS)
def test_merge_patch_is_idempotent(current, patch):
    once = merge.apply(current, patch)
    assert merge.apply(once, patch) == once
