"""Mounts and devices: one row a rule."""

from typing import Any

import pytest

from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

C = "spec.containers[0]"


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


VOLUME: dict[str, Any] = {"spec.volumes": [{"name": "v", "emptyDir": {}}]}
BLOCK: dict[str, Any] = {"spec.volumes": [{"name": "b", "persistentVolumeClaim": {"claimName": "b"}}]}
MOUNTS: Table = {
    "mounted": ({**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/v"}])},),
    "unknown": (c(volumeMounts=[{"name": "v", "mountPath": "/v"}]), f'{C}.volumeMounts[0].name: Not found: "v"'),
    "nowhere": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": ""}])},
        f"{C}.volumeMounts[0].mountPath: Required value",
    ),
    "twice at a place": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/v"}, {"name": "v", "mountPath": "/v"}])},
        f'{C}.volumeMounts[1].mountPath: Invalid value: "/v": must be unique',
    ),
    "absolute sub path": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/v", "subPath": "/x"}])},
        f'{C}.volumeMounts.subPath: Invalid value: "/x": must be a relative path',
    ),
    "sub path upwards": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/v", "subPath": "a/../b"}])},
        f"{C}.volumeMounts.subPath: Invalid value: \"a/../b\": must not contain '..'",
    ),
    "both sub paths": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/v", "subPath": "a", "subPathExpr": "b"}])},
        f'{C}.volumeMounts[0].subPathExpr: Invalid value: "b": subPathExpr and subPath are mutually exclusive',
    ),
    "propagation without privilege": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/v", "mountPropagation": "Bidirectional"}])},
        f"{C}.volumeMounts.mountPropagation: Forbidden: Bidirectional mount propagation is available only to privileged"
        " containers",
    ),
    "spread": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/a", "mountPropagation": "X"}])},
        'spec.containers[0].volumeMounts.mountPropagation: Unsupported value: "X": supported values:'
        ' "Bidirectional", "HostToContainer", "None"',
    ),
    "all below read-only": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/a", "recursiveReadOnly": "Enabled"}])},
        "spec.containers[0].volumeMounts.recursiveReadOnly: Forbidden: may only be specified when readOnly is true",
    ),
    "all below read-only somehow": (
        {**VOLUME, **c(volumeMounts=[{"name": "v", "mountPath": "/a", "readOnly": True, "recursiveReadOnly": "X"}])},
        'spec.containers[0].volumeMounts.recursiveReadOnly: Unsupported value: "X": supported values:'
        ' "Disabled", "Enabled", "IfPossible"',
    ),
    "device": (
        c(volumeDevices=[{"name": "v", "devicePath": "/dev/a"}]),
        'spec.containers[0].volumeDevices[0].name: Not found: "v"',
    ),
    "device of no name": (
        c(volumeDevices=[{"name": "", "devicePath": ""}]),
        "spec.containers[0].volumeDevices[0].name: Required value",
        'spec.containers[0].volumeDevices[0].name: Not found: ""',
        "spec.containers[0].volumeDevices[0].devicePath: Required value",
    ),
    "device elsewhere": (
        c(volumeDevices=[{"name": "z", "devicePath": "../a"}]),
        'spec.containers[0].volumeDevices[0].name: Not found: "z"',
        "spec.containers[0].volumeDevices[0].devicePath: Invalid value: \"../a\": can not contain backsteps ('..')",
    ),
    "of no name": (
        c(volumeMounts=[{"name": "", "mountPath": "/a"}]),
        "spec.containers[0].volumeMounts[0].name: Required value",
        'spec.containers[0].volumeMounts[0].name: Not found: ""',
    ),
    "part of an image": (
        {
            "spec.volumes": [{"name": "i", "image": {"reference": "i"}}],
            **c(volumeMounts=[{"name": "i", "mountPath": "/a", "subPath": "b"}]),
        },
    ),
    "all below read-only and spread": (
        {
            **VOLUME,
            **c(
                volumeMounts=[
                    {
                        "name": "v",
                        "mountPath": "/a",
                        "readOnly": True,
                        "recursiveReadOnly": "Enabled",
                        "mountPropagation": "HostToContainer",
                    }
                ]
            ),
        },
        "spec.containers[0].volumeMounts.recursiveReadOnly: Forbidden: may only be specified when"
        " mountPropagation is None or not specified",
    ),
    "block": ({**BLOCK, **c(volumeDevices=[{"name": "b", "devicePath": "/dev/a"}])},),
    "block of no claim": (
        {**VOLUME, **c(volumeDevices=[{"name": "v", "devicePath": "/dev/a"}])},
        'spec.containers[0].volumeDevices[0].name: Invalid value: "v": can only use volume source type of'
        " PersistentVolumeClaim or Ephemeral for block mode",
    ),
    "block twice": (
        {**BLOCK, **c(volumeDevices=[{"name": "b", "devicePath": "/dev/a"}] * 2)},
        'spec.containers[0].volumeDevices[1].name: Invalid value: "b": must be unique',
        'spec.containers[0].volumeDevices[1].devicePath: Invalid value: "/dev/a": must be unique',
    ),
    "both block and files": (
        {
            **BLOCK,
            **c(
                volumeDevices=[{"name": "b", "devicePath": "/a"}],
                volumeMounts=[{"name": "b", "mountPath": "/a"}],
            ),
        },
        'spec.containers[0].volumeMounts[0].name: Invalid value: "b": must not already exist in volumeDevices',
        'spec.containers[0].volumeMounts[0].mountPath: Invalid value: "/a": must not already exist as a'
        " path in volumeDevices",
        'spec.containers[0].volumeDevices[0].name: Invalid value: "b": must not already exist in volumeMounts',
        'spec.containers[0].volumeDevices[0].devicePath: Invalid value: "/a": must not already exist as a'
        " path in volumeMounts",
    ),
}


@cases(
    mount=("pods", pod(), MOUNTS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
