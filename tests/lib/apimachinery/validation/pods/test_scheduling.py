"""Where pods may and want to be: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

LABEL, QUALIFIED, VALUE = formats.LABEL, formats.QUALIFIED, formats.VALUE
AFFINITY = "requiredDuringSchedulingIgnoredDuringExecution"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
SPREAD = {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {}}


def near(**term: Any) -> dict[str, Any]:
    return {"spec.affinity": {"podAffinity": {AFFINITY: [{"topologyKey": "zone", **term}]}}}


TERM = f"spec.affinity.podAffinity.{AFFINITY}[0]"


def nodes(requirement: dict[str, Any]) -> dict[str, Any]:
    """Required affinity to nodes of one requirement."""
    terms = {"nodeSelectorTerms": [{"matchExpressions": [requirement]}]}
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}


SCHEDULING: Table = {
    "near others": (near(labelSelector={"matchLabels": {"a": "b"}}),),
    "near without place": (
        near(topologyKey=""),
        f"{TERM}.topologyKey: Required value: can not be empty",
        f'{TERM}.topologyKey: Invalid value: "": name part must be non-empty',
    ),
    "keys": (near(labelSelector={}, matchLabelKeys=["app"]),),
    "keys without selector": (
        near(matchLabelKeys=["app"]),
        f"{TERM}.matchLabelKeys: Forbidden: must not be specified when labelSelector is not set",
    ),
    "key both ways": (
        near(labelSelector={}, matchLabelKeys=["app"], mismatchLabelKeys=["app"]),
        f'{TERM}.matchLabelKeys[0]: Invalid value: "app": exists in both matchLabelKeys and mismatchLabelKeys',
    ),
    "node operator": (
        {
            "spec.affinity": {
                "nodeAffinity": {
                    AFFINITY: {"nodeSelectorTerms": [{"matchExpressions": [{"key": "a", "operator": "X"}]}]}
                }
            }
        },
        f"spec.affinity.nodeAffinity.{AFFINITY}.nodeSelectorTerms[0].matchExpressions[0].operator: Invalid value:"
        ' "X": not a valid selector operator',
    ),
    "no node terms": (
        {"spec.affinity": {"nodeAffinity": {AFFINITY: {"nodeSelectorTerms": []}}}},
        f"spec.affinity.nodeAffinity.{AFFINITY}.nodeSelectorTerms: Required value: must have at least one node selector"
        " term",
    ),
    "weight": (
        {"spec.affinity": {"nodeAffinity": {PREFERRED: [{"weight": 101, "preference": {}}]}}},
        f"spec.affinity.nodeAffinity.{PREFERRED}[0].weight: Invalid value: 101: must be in the range 1-100",
    ),
    "spread": ({"spec.topologySpreadConstraints": [SPREAD]},),
    "skew": (
        {"spec.topologySpreadConstraints": [SPREAD | {"maxSkew": 0}]},
        "spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero",
    ),
    "spread twice": (
        {"spec.topologySpreadConstraints": [SPREAD, SPREAD]},
        'spec.topologySpreadConstraints[0].{topologyKey, whenUnsatisfiable}: Duplicate value: "{zone, DoNotSchedule}"',
    ),
    "domains of a wish": (
        {"spec.topologySpreadConstraints": [SPREAD | {"whenUnsatisfiable": "ScheduleAnyway", "minDomains": 2}]},
        "spec.topologySpreadConstraints[0].minDomains: Invalid value: 2: can only use minDomains if"
        " whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway",
    ),
    "toleration": ({"spec.tolerations": [{"key": "a", "operator": "Equal", "value": "b", "effect": "NoSchedule"}]},),
    "toleration operator": (
        {"spec.tolerations": [{"key": "a", "operator": "In"}]},
        'spec.tolerations[0].operator: Unsupported value: "In": supported values: "Equal", "Exists"',
    ),
    "toleration effect": (
        {"spec.tolerations": [{"key": "a", "operator": "Exists", "effect": "Go"}]},
        'spec.tolerations[0].effect: Unsupported value: "Go": supported values: "NoSchedule", "PreferNoSchedule",'
        ' "NoExecute"',
    ),
    "toleration seconds": (
        {"spec.tolerations": [{"key": "a", "operator": "Exists", "effect": "NoSchedule", "tolerationSeconds": 5}]},
        "spec.tolerations[0].effect: Invalid value: \"NoSchedule\": effect must be 'NoExecute' when `tolerationSeconds`"
        " is set",
    ),
    "gates": ({"spec.schedulingGates": [{"name": "example.com/a"}]},),
    "gate twice": (
        {"spec.schedulingGates": [{"name": "a"}, {"name": "a"}]},
        'spec.schedulingGates[1]: Duplicate value: "a"',
    ),
    "gated on a node": (
        {"spec.schedulingGates": [{"name": "a"}], "spec.nodeName": "n"},
        "spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared",
    ),
    "node selector": ({"spec.nodeSelector": {"a b": "c"}}, f'spec.nodeSelector: Invalid value: "a b": {QUALIFIED}'),
    "toleration of two kinds": (
        {"spec.tolerations": [{"key": "a", "operator": "Exists", "value": "b"}]},
        "spec.tolerations[0].operator: Invalid value: \"b\": value must be empty when `operator` is 'Exists'",
    ),
    "toleration of no effect": (
        {"spec.tolerations": [{"key": "a", "operator": "X", "effect": "X"}]},
        'spec.tolerations[0].operator: Unsupported value: "X": supported values: "Equal", "Exists"',
        'spec.tolerations[0].effect: Unsupported value: "X": supported values: "NoSchedule",'
        ' "PreferNoSchedule", "NoExecute"',
    ),
    "toleration's value": (
        {"spec.tolerations": [{"key": "a b", "value": "c d"}]},
        f'spec.tolerations[0].key: Invalid value: "a b": {QUALIFIED}',
        f'spec.tolerations[0].operator: Invalid value: "c d": {VALUE}',
    ),
    "nodes that are greater": ({"spec.affinity": nodes({"key": "a", "operator": "Gt", "values": ["x"]})},),
    "nodes that are greater than two": (
        {"spec.affinity": nodes({"key": "a", "operator": "Lt", "values": ["1", "2"]})},
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values:"
        " Required value: must be specified single value when `operator` is 'Lt' or 'Gt'",
    ),
    "nodes that have": (
        {"spec.affinity": nodes({"key": "a", "operator": "Exists", "values": ["x"]})},
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values:"
        " Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
    ),
    "nodes that are somehow": (
        {"spec.affinity": nodes({"key": "a b", "operator": "X"})},
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator:"
        ' Invalid value: "X": not a valid selector operator',
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key:"
        f' Invalid value: "a b": {QUALIFIED}',
    ),
    "spread over nothing": (
        {
            "spec.topologySpreadConstraints": [
                {"maxSkew": 0, "topologyKey": "", "whenUnsatisfiable": "X", "nodeTaintsPolicy": "X", "minDomains": 0}
            ]
        },
        "spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero",
        "spec.topologySpreadConstraints[0].topologyKey: Required value: can not be empty",
        'spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "X": supported values:'
        ' "DoNotSchedule", "ScheduleAnyway"',
        "spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: must be greater than zero",
        "spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: can only use minDomains if"
        " whenUnsatisfiable=DoNotSchedule, not X",
        'spec.topologySpreadConstraints[0].nodeTaintsPolicy: Unsupported value: "X": supported values:'
        ' "Honor", "Ignore"',
    ),
    "keys of labels": (
        {
            "spec.topologySpreadConstraints": [
                {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "matchLabelKeys": ["a b"]}
            ]
        },
        "spec.topologySpreadConstraints[0].matchLabelKeys: Forbidden: must not be specified when"
        " labelSelector is not set",
        f'spec.topologySpreadConstraints[0].matchLabelKeys[0]: Invalid value: "a b": {QUALIFIED}',
    ),
    "wish for pods": (
        {
            "spec.affinity": {
                "podAffinity": {
                    PREFERRED: [{"weight": 101, "podAffinityTerm": {"namespaces": ["A"], "topologyKey": "z"}}]
                }
            }
        },
        "spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid"
        " value: 101: must be in the range 1-100",
        "spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.namespace:"
        f' Invalid value: "A": {LABEL}',
    ),
    "nodes of no value": (
        {
            "spec.affinity": {
                "nodeAffinity": {
                    REQUIRED: {
                        "nodeSelectorTerms": [
                            {
                                "matchExpressions": [{"key": "a", "operator": "In"}],
                                "matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a", "b"]}],
                            },
                            {"matchFields": [{"key": "metadata.uid", "operator": "Exists"}]},
                        ]
                    }
                }
            }
        },
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values:"
        " Required value: must be specified when `operator` is 'In' or 'NotIn'",
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].values:"
        " Required value: must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchFields[0].operator:"
        ' Invalid value: "Exists": not a valid selector operator',
        "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[1].matchFields[0].key:"
        ' Invalid value: "metadata.uid": not a valid field selector key',
    ),
    "label key in the selector": (
        {
            "spec.topologySpreadConstraints": [
                {
                    "maxSkew": 1,
                    "topologyKey": "zone",
                    "whenUnsatisfiable": "DoNotSchedule",
                    "labelSelector": {"matchLabels": {"a": "b"}},
                    "matchLabelKeys": ["a"],
                }
            ]
        },
        'spec.topologySpreadConstraints[0].matchLabelKeys[0]: Invalid value: "a": exists in both'
        " matchLabelKeys and labelSelector",
    ),
}


@cases(
    wish=("pods", pod(), SCHEDULING),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
