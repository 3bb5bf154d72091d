"""Conditions: since when something is so."""

import pytest

from core.lib.kube.conditions import new_condition, with_condition, without_condition

pytestmark = pytest.mark.quick


def test_condition_keeps_its_time_until_the_status_changes() -> None:
    first = with_condition(None, new_condition("Ready", "False", "t1", "Starting"))
    same = with_condition(first, new_condition("Ready", "False", "t2", "Starting"))
    assert same is first
    explained = with_condition(first, new_condition("Ready", "False", "t2", "Failing"))
    assert (explained[0]["lastTransitionTime"], explained[0]["reason"]) == ("t1", "Failing")
    changed = with_condition(explained, new_condition("Ready", "True", "t3"))
    assert changed == [{"type": "Ready", "status": "True", "lastTransitionTime": "t3"}]
    assert len(with_condition(changed, new_condition("Other", "True", "t4"))) == 2
    assert without_condition(changed, "Ready") == []
