"""What a Job's policies make of its pods' ends."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.kubernetes.controllers.batch.job.indexes import format_indexes, parse_indexes, pending_indexes
from core.kubernetes.controllers.batch.job.policies import match_pod_failure_policy, match_success_policy

pytestmark = pytest.mark.quick


def ended(code, container="work", **condition):
    states = [{"name": container, "state": {"terminated": {"exitCode": code}}}]
    conditions = [{"type": kind, "status": status} for kind, status in condition.items()]
    return {
        "metadata": {"name": "p", "namespace": "default"},
        "status": {"containerStatuses": states, "conditions": conditions},
    }


def codes(operator, *values, action="FailJob", **more):
    return {"action": action, "onExitCodes": {"operator": operator, "values": list(values), **more}}


DISRUPTED = {"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]}


@pytest.mark.parametrize(
    ("rules", "pod", "expected"),
    [
        ([codes("In", 42)], ended(42), "FailJob"),
        ([codes("In", 42)], ended(1), None),
        ([codes("NotIn", 42)], ended(1), "FailJob"),
        ([codes("NotIn", 42)], ended(0), None),
        ([codes("In", 42, containerName="proxy")], ended(42), None),
        ([DISRUPTED, codes("NotIn", 0)], ended(137, DisruptionTarget="True"), "Ignore"),
        ([DISRUPTED, codes("NotIn", 0, action="Count")], ended(137, DisruptionTarget="False"), "Count"),
        ([], ended(1), None),
    ],
    ids=[
        *("code", "another code", "all but one", "success is no failure", "another container"),
        *("the first rule counts", "the condition is not true", "no rules"),
    ],
)
def test_a_failure_policy_has_a_rule_for_an_end(rules, pod, expected):
    found = match_pod_failure_policy({"podFailurePolicy": {"rules": rules}}, pod)
    assert (found.action if found else None) == expected


def test_a_rule_says_why_it_was_met():
    rules = {"podFailurePolicy": {"rules": [DISRUPTED, codes("In", 42)]}}
    assert match_pod_failure_policy(rules, ended(42)).message == (
        "Container work for pod default/p failed with exit code 42 matching FailJob rule at index 1"
    )


@pytest.mark.parametrize(
    ("rule", "done", "expected"),
    [
        ({"succeededCount": 2}, {0, 4}, True),
        ({"succeededCount": 3}, {0, 4}, False),
        ({"succeededIndexes": "0,2-3"}, {0, 2, 3}, True),
        ({"succeededIndexes": "0,2-3"}, {0, 1, 2}, False),
        ({"succeededIndexes": "0,2-3", "succeededCount": 1}, {3}, True),
    ],
    ids=["enough", "too few", "all of some", "not all of them", "one of some"],
)
def test_a_success_policy_is_met(rule, done, expected):
    assert (match_success_policy({"completions": 5, "successPolicy": {"rules": [rule]}}, done) is not None) is expected


@given(st.sets(st.integers(0, 40)))
def test_indexes_are_read_as_they_were_written(indexes):
    assert parse_indexes(format_indexes(indexes), 41) == indexes
    assert set(pending_indexes(41, indexes)) | indexes == set(range(41))
