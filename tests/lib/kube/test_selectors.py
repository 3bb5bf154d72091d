"""LabelSelectors: of what an object selects."""

import pytest

from core.lib.kube.selectors import COMPARING, matches, requirement, set_selector

pytestmark = pytest.mark.quick

LABELS = {"app": "web", "tier": "front"}


def expression(operator, *values, key="app"):
    return {"matchExpressions": [{"key": key, "operator": operator, "values": list(values)}]}


@pytest.mark.parametrize(
    ("selector", "expected"),
    [
        (None, False),
        ({}, True),
        ({"matchLabels": {"app": "web"}}, True),
        ({"matchLabels": {"app": "web", "tier": "back"}}, False),
        (expression("In", "web", "db"), True),
        (expression("NotIn", "web"), False),
        (expression("NotIn", "web", key="none"), True),
        (expression("Exists"), True),
        (expression("DoesNotExist"), False),
        (expression("Gt", "1"), False),
        ({"matchLabels": {"app": "web"}} | expression("In", "back", key="tier"), False),
    ],
    ids=str,
)
def test_a_label_selector_selects(selector, expected):
    assert matches(selector, LABELS) is expected


def test_a_set_selects_by_all_its_labels():
    assert set_selector({"app": "web"})(LABELS)
    assert not set_selector({"app": "web", "more": ""})(LABELS)
    assert set_selector({})({})


@pytest.mark.parametrize(
    ("operator", "values", "label", "expected"),
    [
        ("Gt", ["9"], "10", True),
        ("Gt", ["10"], "10", False),
        ("Lt", ["10"], "-10", True),
        ("Gt", ["9"], "many", False),
        ("Gt", ["few"], "10", False),
        ("Gt", [], "10", False),
        ("Gt", ["1", "2"], "10", False),
    ],
)
def test_whole_numbers_are_compared(operator, values, label, expected):
    assert requirement({"key": "size", "operator": operator, "values": values}, COMPARING)({"size": label}) is expected
