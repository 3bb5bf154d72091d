"""JSON patches, as RFC 6902 has them: a list of operations, all or none."""

import pytest

from core.lib.apimachinery.patches import apply_patch
from core.lib.kube.errors import Invalid, TooLarge
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY

pytestmark = pytest.mark.quick

PODS = REGISTRY["pods"]


@pytest.mark.parametrize(
    ("operation", "expected"),
    [
        ({"op": "add", "path": "/a/-", "value": 3}, {"a": [1, 2, 3], "b": {"c": 1}}),
        ({"op": "add", "path": "/a/0", "value": 0}, {"a": [0, 1, 2], "b": {"c": 1}}),
        ({"op": "remove", "path": "/a/0"}, {"a": [2], "b": {"c": 1}}),
        ({"op": "replace", "path": "/b/c", "value": 9}, {"a": [1, 2], "b": {"c": 9}}),
        ({"op": "move", "from": "/b/c", "path": "/d"}, {"a": [1, 2], "b": {}, "d": 1}),
        ({"op": "copy", "from": "/a", "path": "/b/a"}, {"a": [1, 2], "b": {"c": 1, "a": [1, 2]}}),
        ({"op": "test", "path": "/b/c", "value": 1}, {"a": [1, 2], "b": {"c": 1}}),
        ({"op": "add", "path": "/x~1y", "value": 1}, {"a": [1, 2], "b": {"c": 1}, "x/y": 1}),
        ({"op": "test", "path": "", "value": {"a": [1, 2], "b": {"c": 1}}}, {"a": [1, 2], "b": {"c": 1}}),
    ],
    ids=lambda value: value.get("op") if "op" in value else None,
)
def test_json_patch(operation, expected):
    assert apply_patch(PODS, PatchType.JSON, {"a": [1, 2], "b": {"c": 1}}, [operation]) == expected


@pytest.mark.parametrize(
    "operation",
    [
        {"op": "test", "path": "/b", "value": True},
        {"op": "test", "path": "/a", "value": [True]},
        {"op": "add", "path": "/b/c", "value": 1},
        {"op": "remove", "path": "/a/0/c"},
        {"op": "remove", "path": "/none"},
        {"op": "add", "path": "/a/7", "value": 1},
        {"op": "add", "path": "/a/²", "value": 1},
        {"op": "add", "path": "a", "value": 1},
        {"op": "add", "path": "/a"},
        {"op": "move", "from": "/a", "path": "/a/0"},
        {"op": "remove", "path": ""},
        {"op": "add", "path": "", "value": 3},
        {"op": "fly", "path": "/a"},
        {"path": "/a"},
        7,
    ],
    ids=str,
)
def test_json_patch_that_cannot_be_done_is_422(operation):
    with pytest.raises(Invalid):
        apply_patch(PODS, PatchType.JSON, {"a": [1], "b": 1}, [operation])


def test_json_patch_that_doubles_and_doubles_is_stopped():
    operations = [{"op": "add", "path": "/a", "value": "x" * 1000}]
    operations += [{"op": "copy", "from": "", "path": f"/c{n}"} for n in range(20)]
    with pytest.raises(TooLarge):
        apply_patch(PODS, PatchType.JSON, {}, operations)


def test_json_patch_of_too_many_operations_is_refused():
    with pytest.raises(TooLarge):
        apply_patch(PODS, PatchType.JSON, {}, [{"op": "add", "path": "/a", "value": 1}] * 10_001)
