"""Strategic merge patches: lists are merged by their keys, in the order of the real server."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.lib.apimachinery.patches import apply_patch
from core.lib.kube.errors import ApiError, BadRequest
from core.lib.kube.objects import clone
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY
from tests.support.work import costing_less_than

PODS = REGISTRY["pods"]

DEPLOYMENTS = REGISTRY["deployments.apps"]


def strategic(current, patch, resource=PODS):
    before = clone(current)
    result = apply_patch(resource, PatchType.STRATEGIC, current, patch)
    assert current == before, "the object given is not changed"
    return result


def pod(*containers, **spec):
    return {"metadata": {"name": "p"}, "spec": {"containers": list(containers), **spec}}


def container(name, **more):
    return {"name": name, **more}


def test_strategic_patch_changes_one_container_and_keeps_the_other():
    result = strategic(
        pod(container("a", image="x:1"), container("b", image="y:1")),
        {"spec": {"containers": [{"name": "b", "image": "y:2"}]}},
    )
    assert result["spec"]["containers"] == [container("a", image="x:1"), container("b", image="y:2")]


def test_strategic_patch_reaches_into_a_deployments_template():
    deployment = {"spec": {"template": pod(container("a", image="x:1", env=[{"name": "K", "value": "1"}]))}}
    patch = {"spec": {"template": {"spec": {"containers": [{"name": "a", "env": [{"name": "L", "value": "2"}]}]}}}}
    result = strategic(deployment, patch, DEPLOYMENTS)
    assert result["spec"]["template"]["spec"]["containers"][0]["env"] == [
        {"name": "L", "value": "2"},
        {"name": "K", "value": "1"},
    ]


def test_strategic_patch_deletes_an_item_by_directive():
    result = strategic(
        pod(container("a"), container("b")), {"spec": {"containers": [{"name": "a", "$patch": "delete"}]}}
    )
    assert result["spec"]["containers"] == [container("b")]


def test_strategic_patch_replaces_by_directive():
    result = strategic(pod(container("a")), {"spec": {"containers": [container("c"), {"$patch": "replace"}]}})
    assert result["spec"]["containers"] == [container("c")]


def test_strategic_patch_orders_as_told_and_keeps_strangers_in_place():
    result = strategic(
        pod(container("a"), container("stranger"), container("b")),
        {"spec": {"$setElementOrder/containers": [{"name": "b"}, {"name": "a"}]}},
    )
    names = [item["name"] for item in result["spec"]["containers"]]
    assert names.index("b") < names.index("a")
    assert "stranger" in names


@pytest.mark.parametrize(
    ("before", "patched", "after"),
    [
        pytest.param("ab", "x", "xab", id="what is new comes first"),
        pytest.param("ab", "b", "ab", id="what is changed stays"),
        pytest.param("abc", "ca", "bca", id="the patch's own order wins"),
        pytest.param("abc", "xc", "xabc", id="strangers come before what they stood before"),
        pytest.param("abc", "bx", "abxc", id="and after what they stood after"),
    ],
)
def test_strategic_patch_orders_lists_as_the_real_server(before, patched, after):
    result = strategic(pod(*map(container, before)), {"spec": {"containers": [*map(container, patched)]}})
    assert "".join(item["name"] for item in result["spec"]["containers"]) == after


def test_strategic_patch_merges_primitive_lists_and_deletes_from_them():
    current = {"metadata": {"finalizers": ["x", "y"]}}
    assert strategic(current, {"metadata": {"finalizers": ["z"]}})["metadata"]["finalizers"] == ["z", "x", "y"]
    gone = {"metadata": {"$deleteFromPrimitiveList/finalizers": ["x"]}}
    assert strategic(current, gone)["metadata"]["finalizers"] == ["y"]
    assert strategic({"metadata": {"finalizers": ["x"]}}, gone)["metadata"] == {}


def test_strategic_patch_retains_only_the_keys_named():
    current = {"spec": {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1}}}}
    patch = {"spec": {"strategy": {"$retainKeys": ["type"], "type": "Recreate"}}}
    assert strategic(current, patch, DEPLOYMENTS)["spec"]["strategy"] == {"type": "Recreate"}


ANYTHING = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(max_size=3),
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(
            st.sampled_from(
                ["spec", "containers", "name", "$patch", "$setElementOrder/containers", "$retainKeys", "env"]
            ),
            inner,
            max_size=3,
        )
    ),
    max_leaves=12,
)


@pytest.mark.soak
def test_long_lists_are_patched_in_time_that_grows_with_their_length():
    """What fits into a body of 3 MiB: comparing every item with every other would take minutes."""
    many = [container(f"c{number}") for number in range(30_000)]
    with costing_less_than(1000):
        result = strategic(pod(*many), {"spec": {"containers": many[::-1], "$setElementOrder/containers": many}})
        assert result["spec"]["containers"] == many


@given(ANYTHING)
def test_no_strategic_patch_breaks_anything(patch):
    try:
        apply_patch(PODS, PatchType.STRATEGIC, pod(container("a", env=[{"name": "k"}])), patch)
    except ApiError as error:
        assert 400 <= error.code < 500


def test_merging_a_strategic_patch_again_changes_nothing():
    patch = {"spec": {"containers": [container("b", image="y"), container("a", env=[{"name": "k", "value": "v"}])]}}
    once = strategic(pod(container("a"), container("c")), patch)
    assert strategic(once, patch) == once


@pytest.mark.parametrize(
    ("patch", "expected"),
    [
        ({"metadata": {"$patch": "replace", "name": "q"}}, {"metadata": {"name": "q"}}),
        ({"metadata": {"$patch": "delete"}}, {"metadata": {}}),
        ({"metadata": {"$patch": "merge", "name": "q"}}, {"metadata": {"name": "q", "labels": {"a": "b"}}}),
        ({"metadata": {"labels": None}}, {"metadata": {"name": "p"}}),
    ],
    ids=["replace", "delete", "merge", "null"],
)
def test_a_directive_says_what_becomes_of_an_object(patch, expected):
    assert strategic({"metadata": {"name": "p", "labels": {"a": "b"}}}, patch) == expected


@pytest.mark.parametrize(
    ("patch", "told"),
    [
        ({"$patch": "x"}, 'error decoding patch: unknown "$patch" directive: x'),
        ({"$retainKeys": "a"}, "error decoding patch: $retainKeys must be a list"),
        ({"spec": {"containers": [{}]}}, "map: map[] does not contain declared merge key: name"),
    ],
    ids=["directive", "no list", "no key"],
)
def test_what_is_no_strategic_patch_is_told(patch, told):
    with pytest.raises(BadRequest) as error:
        strategic(pod({"name": "a"}), patch)
    assert error.value.message == told
