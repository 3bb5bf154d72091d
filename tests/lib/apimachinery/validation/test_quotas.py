"""Quotas and limits: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.apimachinery.validation import quotas
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

AT_LEAST_0 = "must be greater than or equal to 0"
QUOTA: Obj = {"metadata": {"name": "q"}, "spec": {"hard": {"pods": "5"}}}
SCOPED = {"spec.scopeSelector": {"matchExpressions": [{"scopeName": "PriorityClass", "operator": "In"}]}}
QUOTAS: Table = {
    "plain": ({},),
    "objects": ({"spec.hard": {"count/deployments.apps": "3", "requests.cpu": "1", "requests.nvidia.com/gpu": "1"}},),
    "negative": ({"spec.hard": {"pods": "-5"}}, f'spec.hard[pods]: Invalid value: "-5": {AT_LEAST_0}'),
    "half a pod": ({"spec.hard": {"pods": "500m"}}, 'spec.hard[pods]: Invalid value: "500m": must be an integer'),
    "unknown": (
        {"spec.hard": {"apples": "5"}},
        'spec.hard[apples]: Invalid value: "apples": must be a standard resource type or fully qualified',
        'spec.hard[apples]: Invalid value: "apples": must be a standard resource for quota',
    ),
    "scope": ({"spec.scopes": ["X"]}, 'spec.scopes: Invalid value: ["X"]: unsupported scope'),
    "scopes against each other": (
        {"spec.scopes": ["BestEffort", "NotBestEffort"]},
        'spec.scopes: Invalid value: ["BestEffort","NotBestEffort"]: conflicting scopes',
    ),
    "scope of others": (
        {"spec.scopes": ["BestEffort"], "spec.hard": {"cpu": "1"}},
        'spec.scopes: Invalid value: ["BestEffort"]: unsupported scope applied to resource',
    ),
    "selected by nothing": (
        SCOPED,
        f"spec.scopeSelector.matchExpressions.values: Required value: {quotas.VALUE_NEEDED}",
    ),
    "name": (
        {"spec.hard": {"a b": "5"}},
        f'spec.hard[a b]: Invalid value: "a b": {formats.QUALIFIED}',
        'spec.hard[a b]: Invalid value: "a b": must be a standard resource for quota',
    ),
    "selected": (
        {
            "spec.scopeSelector": {
                "matchExpressions": [{"scopeName": "PriorityClass", "operator": "In", "values": ["a"]}]
            }
        },
    ),
    "selected by what none has": (
        {"spec.scopeSelector": {"matchExpressions": [{"scopeName": "BestEffort", "operator": "In", "values": ["a"]}]}},
        "spec.scopeSelector.matchExpressions.operator: Invalid value: \"In\": must be 'Exists' when scope is"
        " any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating,"
        " ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or"
        " ResourceQuotaScopeCrossNamespacePodAffinity",
    ),
    "selected somehow": (
        {"spec.scopeSelector": {"matchExpressions": [{"scopeName": "X", "operator": "X"}]}},
        'spec.scopeSelector.matchExpressions.scopeName: Invalid value: "X": unsupported scope',
        'spec.scopeSelector.matchExpressions.operator: Invalid value: "X": not a valid selector operator',
    ),
    "scope with values": (
        {
            "spec.scopeSelector": {
                "matchExpressions": [{"scopeName": "PriorityClass", "operator": "Exists", "values": ["a"]}]
            }
        },
        'spec.scopeSelector.matchExpressions.values: Invalid value: ["a"]: must be no value when `operator`'
        " is 'Exist' or 'DoesNotExist' for scope selector",
    ),
}
LIMIT: Obj = {"metadata": {"name": "l"}, "spec": {"limits": [{"type": "Container", "max": {"cpu": "2"}}]}}
L = "spec.limits[0]"
LIMITS: Table = {
    "plain": ({},),
    "type": ({f"{L}.type": "X"}, f'{L}.type: Invalid value: "X": must be a standard limit type or fully qualified'),
    "twice": ({"spec.limits[1]": {"type": "Container"}}, 'spec.limits[1].type: Duplicate value: "Container"'),
    "min above max": (
        {f"{L}.min": {"cpu": "3"}, f"{L}.default": {"cpu": "2"}, f"{L}.defaultRequest": {"cpu": "3"}},
        f'{L}.min[cpu]: Invalid value: "3": min value 3 is greater than max value 2',
        f'{L}.defaultRequest[cpu]: Invalid value: "3": default request value 3 is greater than max value 2',
        f'{L}.defaultRequest[cpu]: Invalid value: "3": default request value 3 is greater than default limit value 2',
        f'{L}.default[cpu]: Invalid value: "3": min value 3 is greater than default value 2',
    ),
    "default of pods": (
        {f"{L}.type": "Pod", f"{L}.default": {"cpu": "1"}},
        f"{L}.default: Forbidden: may not be specified when `type` is 'Pod'",
    ),
    "claims": (
        {f"{L}": {"type": "PersistentVolumeClaim"}},
        f"{L}.limits: Required value: either minimum or maximum storage value is required, but neither was provided",
    ),
    "ratio": (
        {f"{L}.maxLimitRequestRatio": {"cpu": "500m"}},
        f'{L}.maxLimitRequestRatio[cpu]: Invalid value: "500m": ratio 500m is less than 1',
    ),
    "amount": (
        {f"{L}.max": {"apples": "1", "cpu": "-1"}},
        'spec.limits[0].max[apples]: Invalid value: "apples": must be a standard resource type or fully qualified',
        'spec.limits[0].max[apples]: Invalid value: "apples": must be a standard resource for containers',
        'spec.limits[0].default[apples]: Invalid value: "apples": must be a standard resource type or fully qualified',
        'spec.limits[0].default[apples]: Invalid value: "apples": must be a standard resource for containers',
        'spec.limits[0].defaultRequest[apples]: Invalid value: "apples": must be a standard resource type'
        " or fully qualified",
        'spec.limits[0].defaultRequest[apples]: Invalid value: "apples": must be a standard resource for containers',
    ),
    "default above max": (
        {f"{L}.default": {"cpu": "3"}},
        'spec.limits[0].defaultRequest[cpu]: Invalid value: "3": default request value 3 is greater than max value 2',
        'spec.limits[0].default[cpu]: Invalid value: "2": default value 3 is greater than max value 2',
    ),
    "ratio above what can be": (
        {f"{L}.min": {"cpu": "1"}, f"{L}.maxLimitRequestRatio": {"cpu": "5"}},
        'spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: "5": ratio 5 is greater than max/min = 2.000000',
    ),
    "ratio of what": (
        {f"{L}.maxLimitRequestRatio": {"x": "2"}},
        'spec.limits[0].maxLimitRequestRatio[x]: Invalid value: "x": must be a standard resource type or'
        " fully qualified",
        'spec.limits[0].maxLimitRequestRatio[x]: Invalid value: "x": must be a standard resource for containers',
    ),
    "devices by default": (
        {f"{L}.default": {"example.com/gpu": "2"}, f"{L}.defaultRequest": {"example.com/gpu": "1"}},
        'spec.limits[0].defaultRequest[example.com/gpu]: Invalid value: "2": default value 2 must equal to'
        " defaultRequest value 1 in example.com/gpu",
    ),
}
QUOTA_CHANGES: Table = {
    "scopes": (
        {"spec.scopes": ["Terminating"]},
        'spec.scopes: Invalid value: ["Terminating"]: field is immutable',
    )
}
QUOTA_STATUS: Table = {
    "counts": ({"status": {"hard": {"pods": "5"}, "used": {"pods": "1"}}},),
    "half a pod": (
        {"status": {"hard": {"pods": "5"}, "used": {"pods": "500m"}}},
        'status.used[pods]: Invalid value: "500m": must be an integer',
    ),
}


@cases(
    quota=("resourcequotas", QUOTA, QUOTAS),
    limits=("limitranges", LIMIT, LIMITS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    quota=("resourcequotas", QUOTA, QUOTA_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


@cases(
    quota=("resourcequotas", QUOTA, QUOTA_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
