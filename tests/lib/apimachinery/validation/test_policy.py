"""Disruption budgets: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

BUDGET: Obj = {"metadata": {"name": "b"}, "spec": {"minAvailable": 1, "selector": {"matchLabels": {"a": "b"}}}}
BUDGETS: Table = {
    "plain": ({},),
    "both": (
        {"spec.maxUnavailable": 1, "spec.selector": GONE},
        'spec: Invalid value: {"MinAvailable":1,"Selector":null,"MaxUnavailable":1,"UnhealthyPodEvictionPolicy":null}:'
        " minAvailable and maxUnavailable cannot be both set",
    ),
    "too many": (
        {"spec.minAvailable": "101%"},
        'spec.minAvailable: Invalid value: "101%": must not be greater than 100%',
    ),
    "policy": (
        {"spec.unhealthyPodEvictionPolicy": "X"},
        'spec.unhealthyPodEvictionPolicy: Unsupported value: "X": supported values: "AlwaysAllow", "IfHealthyBudget"',
    ),
    "percent": (
        {"spec.minAvailable": "half"},
        'spec.minAvailable: Invalid value: "half": a valid percent string must be a numeric string followed'
        " by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
    ),
    "negative": (
        {"spec.minAvailable": -1},
        "spec.minAvailable: Invalid value: -1: must be greater than or equal to 0",
    ),
    "selector": (
        {"spec.selector": {"matchLabels": {"a b": "c"}}},
        f'spec.selector.matchLabels: Invalid value: "a b": {formats.QUALIFIED}',
    ),
}
BUDGET_STATUS: Table = {
    "counts": ({"status": {"disruptionsAllowed": 1, "currentHealthy": 2, "desiredHealthy": 1, "expectedPods": 2}},),
    "negative": (
        {"status": {"disruptionsAllowed": -1, "currentHealthy": 0, "desiredHealthy": 0, "expectedPods": 0}},
        "status.disruptionsAllowed: Invalid value: -1: must be greater than or equal to 0",
    ),
}


@cases(
    budget=("poddisruptionbudgets.policy", BUDGET, BUDGETS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    budget=("poddisruptionbudgets.policy", BUDGET, BUDGET_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
