"""What containers ask for: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

C = "spec.containers[0]"


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


RESOURCES: Table = {
    "all": (c(resources={"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"cpu": "2", "memory": "1Gi"}}),),
    "over the limit": (
        c(resources={"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}),
        f'{C}.resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1',
    ),
    "negative": (
        c(resources={"limits": {"memory": "-1"}}),
        f'{C}.resources.limits[memory]: Invalid value: "-1": must be greater than or equal to 0',
        f'{C}.resources.requests[memory]: Invalid value: "-1": must be greater than or equal to 0',
    ),
    "unknown": (
        c(resources={"limits": {"gpu": "1"}}),
        f'{C}.resources.limits[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified',
        f'{C}.resources.limits[gpu]: Invalid value: "gpu": must be a standard resource for containers',
        f'{C}.resources.requests[gpu]: Invalid value: "gpu": must be a standard resource type or fully qualified',
        f'{C}.resources.requests[gpu]: Invalid value: "gpu": must be a standard resource for containers',
    ),
    "extended": (c(resources={"limits": {"example.com/gpu": "1"}}),),
    "half an extended": (
        c(resources={"requests": {"example.com/gpu": "500m"}, "limits": {"example.com/gpu": "500m"}}),
        f'{C}.resources.limits[example.com/gpu]: Invalid value: "500m": must be an integer',
        f'{C}.resources.requests[example.com/gpu]: Invalid value: "500m": must be an integer',
    ),
    "extended without limit": (
        c(resources={"requests": {"example.com/gpu": "1"}}),
        f"{C}.resources.limits: Required value: Limit must be set for non overcommitable resources",
    ),
    "extended, limit differs": (
        c(resources={"requests": {"example.com/gpu": "1"}, "limits": {"example.com/gpu": "2"}}),
        f'{C}.resources.requests: Invalid value: "1": must be equal to example.com/gpu limit of 2',
    ),
    "huge pages alone": (
        c(resources={"limits": {"hugepages-2Mi": "2Mi"}}),
        f"{C}.resources: Forbidden: HugePages require cpu or memory",
    ),
    "huge pages": (c(resources={"limits": {"hugepages-2Mi": "4Mi", "memory": "1Gi"}}),),
    "claims": (
        c(resources={"claims": [{"name": "z"}, {"name": "z"}]}),
        'spec.containers[0].resources.claims[0]: Not found: "z": must be one of the names in'
        " pod.spec.resourceClaims which is empty",
        'spec.containers[0].resources.claims[1]: Duplicate value: "z"',
        'spec.containers[0].resources.claims[1]: Not found: "z": must be one of the names in'
        " pod.spec.resourceClaims which is empty",
    ),
    "huge pages in part": (
        c(resources={"limits": {"hugepages-2Mi": "3Mi", "cpu": "1"}}),
        'spec.containers[0].resources.limits[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive'
        " integer multiple of hugepages-2Mi",
        'spec.containers[0].resources.requests[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive'
        " integer multiple of hugepages-2Mi",
    ),
    "of the whole pod": ({"spec.resources": {"requests": {"cpu": "1"}, "limits": {"cpu": "2"}}},),
    "of the whole pod, too little": (
        {"spec.resources": {"requests": {"cpu": "1"}}, **c(resources={"requests": {"cpu": "2"}})},
        'spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate'
        " container requests of 2",
    ),
    "of the whole pod, something else": (
        {"spec.resources": {"requests": {"example.com/gpu": "1"}}},
        'spec.resources.requests[example.com/gpu]: Unsupported value: "example.com/gpu": supported values:'
        ' "cpu", "hugepages-", "memory"',
        "spec.resources.limits: Required value: Limit must be set for non overcommitable resources",
    ),
    "resized": (c(resizePolicy=[{"resourceName": "cpu", "restartPolicy": "NotRequired"}]),),
    "resized somehow": (
        c(resizePolicy=[{"resourceName": "x", "restartPolicy": "X"}, {"resourceName": "", "restartPolicy": ""}]),
        'spec.containers[0].resizePolicy: Unsupported value: "x": supported values: "cpu", "memory"',
        'spec.containers[0].resizePolicy: Unsupported value: "X": supported values: "NotRequired", "RestartContainer"',
        "spec.containers[0].resizePolicy: Required value",
        "spec.containers[0].resizePolicy: Required value",
    ),
    "resized twice": (
        c(resizePolicy=[{"resourceName": "cpu", "restartPolicy": "NotRequired"}] * 2),
        'spec.containers[0].resizePolicy[1]: Duplicate value: "cpu"',
    ),
    "claim of no name": (
        c(resources={"claims": [{"name": ""}, {"name": "z", "request": "A"}]}),
        "spec.containers[0].resources.claims[0]: Required value",
        f'spec.containers[0].resources.claims[1].request: Invalid value: "A": {formats.LABEL}',
        'spec.containers[0].resources.claims[1]: Not found: "z": must be one of the names in'
        " pod.spec.resourceClaims which is empty",
    ),
    "no devices for the pod as a whole": (
        {"spec.resources": {"claims": [{"name": "a"}]}},
        "spec.resources.claims: Forbidden: claims may not be set for Resources at pod-level",
    ),
    "disk for the pod as a whole": (
        {"spec.resources": {"requests": {"ephemeral-storage": "1Gi"}}},
        'spec.resources.requests[ephemeral-storage]: Unsupported value: "ephemeral-storage": supported'
        ' values: "cpu", "hugepages-", "memory"',
    ),
    "limit over that of the pod": (
        {"spec.resources": {"limits": {"cpu": "1"}}, **c(resources={"limits": {"cpu": "2"}, "requests": {"cpu": "1"}})},
        'spec.resources.containers[0][cpu].limits: Invalid value: "2": must be less than or equal to pod limits of 1',
    ),
}


@cases(
    amount=("pods", pod(), RESOURCES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
