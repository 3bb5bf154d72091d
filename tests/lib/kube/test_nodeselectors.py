"""Which nodes a pod may go to by its own wish."""

import pytest

from core.lib.kube.nodeselectors import is_wanted_node, node_terms, preferred_node_terms

pytestmark = pytest.mark.quick

NODE = {"metadata": {"name": "node-1", "labels": {"zone": "a", "cores": "8"}}}
IN_A = {"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a"]}]}
IN_B = {"matchExpressions": [{"key": "zone", "operator": "In", "values": ["b"]}]}
MANY_CORES = {"matchExpressions": [{"key": "cores", "operator": "Gt", "values": ["4"]}]}


def named(*names):
    return {"matchFields": [{"key": "metadata.name", "operator": "In", "values": list(names)}]}


def requiring(*terms):
    return {
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}}
    }


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({}, True),
        ({"nodeSelector": {"zone": "a"}}, True),
        ({"nodeSelector": {"zone": "a", "disk": "fast"}}, False),
        (requiring(IN_A), True),
        (requiring(IN_B, IN_A), True),
        (requiring(IN_B), False),
        (requiring(named("node-1")), True),
        (requiring(named("node-2") | IN_A), False),
        (requiring(MANY_CORES), True),
        (requiring({}), False),
        (requiring(IN_A) | {"nodeSelector": {"zone": "b"}}, False),
    ],
    ids=[
        *("no wish", "label", "one label missing", "term", "one term of two", "no term", "name"),
        *("another name", "number", "an empty term selects nothing", "both have to hold"),
    ],
)
def test_a_pod_wants_a_node(spec, expected):
    assert is_wanted_node(spec, NODE) is expected


def test_a_term_tells_the_names_it_can_match():
    assert node_terms([named("a", "b"), IN_A])[0].names == {"a", "b"}
    assert node_terms([IN_A])[0].names is None
    both = {"matchFields": [*named("a", "b")["matchFields"], *named("b", "c")["matchFields"]]}
    assert node_terms([both])[0].names == {"b"}


def test_preferences_without_weight_do_not_count():
    terms = preferred_node_terms([{"weight": 0, "preference": IN_A}, {"weight": 5, "preference": IN_B}])
    assert [term.weight for term in terms] == [5]


def test_equal_terms_are_compiled_once():
    assert node_terms([IN_A]) is node_terms([dict(IN_A)])
