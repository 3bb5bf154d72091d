"""Security contexts: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

C = "spec.containers[0]"
ID = formats.IN_INT32


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


CONTEXT = f"{C}.securityContext"
SECURITY: Table = {
    "user": (c(securityContext={"runAsUser": 1000}),),
    "negative user": (c(securityContext={"runAsUser": -1}), f"{CONTEXT}.runAsUser: Invalid value: -1: {ID}"),
    "negative group of files": (
        {"spec.securityContext": {"fsGroup": -1}},
        f"spec.securityContext.fsGroup: Invalid value: -1: {ID}",
    ),
    "privileged without escalation": (
        c(securityContext={"privileged": True, "allowPrivilegeEscalation": False}),
        CONTEXT + ': Invalid value: {"Capabilities":null,"Privileged":true,"SELinuxOptions":null,"WindowsOptions":null,'
        '"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"ReadOnlyRootFilesystem":null,'
        '"AllowPrivilegeEscalation":false,"ProcMount":null,"SeccompProfile":null,"AppArmorProfile":null}: cannot set'
        " `allowPrivilegeEscalation` to false and `privileged` to true",
    ),
    "seccomp": (
        c(securityContext={"seccompProfile": {"type": "Localhost"}}),
        f"{CONTEXT}.seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost",
    ),
    "seccomp type": (
        c(securityContext={"seccompProfile": {"type": "X"}}),
        f'{CONTEXT}.seccompProfile.type: Unsupported value: "X": supported values: "Localhost", "RuntimeDefault",'
        ' "Unconfined"',
    ),
    "sysctl": (
        {"spec.securityContext": {"sysctls": [{"name": "A B", "value": "1"}]}},
        f'spec.securityContext.sysctls[0].name: Invalid value: "A B": {formats.SYSCTL}',
    ),
    "sysctl of the host's network": (
        {"spec.hostNetwork": True, "spec.securityContext": {"sysctls": [{"name": "net.core.somaxconn", "value": "1"}]}},
        'spec.securityContext.sysctls[0].name: Invalid value: "net.core.somaxconn": may not be specified when'
        " 'hostNetwork' is true",
    ),
    "own users and the host's network": (
        {"spec.hostUsers": False, "spec.hostNetwork": True},
        "spec.hostNetwork: Forbidden: when `pod.Spec.HostUsers` is false",
    ),
    "windows": (
        {"spec.os": {"name": "windows"}, "spec.securityContext": {"runAsUser": 1}},
        "spec.securityContext.runAsUser: Forbidden: cannot be set for a windows pod",
    ),
    "ids": (
        {"spec.securityContext": {"runAsUser": -1, "fsGroup": -1, "supplementalGroups": [-1]}},
        f"spec.securityContext.fsGroup: Invalid value: -1: {ID}",
        f"spec.securityContext.runAsUser: Invalid value: -1: {ID}",
        f"spec.securityContext.supplementalGroups[0]: Invalid value: -1: {ID}",
    ),
    "group policies": (
        {"spec.securityContext": {"fsGroupChangePolicy": "X", "supplementalGroupsPolicy": "X"}},
        'spec.securityContext.fsGroupChangePolicy: Unsupported value: "X": supported values: "Always",'
        ' "OnRootMismatch"',
        'spec.securityContext.supplementalGroupsPolicy: Unsupported value: "X": supported values: "Merge", "Strict"',
    ),
    "settings": (
        {
            "spec.securityContext": {
                "sysctls": [
                    {"name": "", "value": ""},
                    {"name": "a b", "value": ""},
                    {"name": "a.b", "value": ""},
                    {"name": "a.b", "value": ""},
                ]
            }
        },
        "spec.securityContext.sysctls[0].name: Required value",
        f'spec.securityContext.sysctls[1].name: Invalid value: "a b": {formats.SYSCTL}',
        'spec.securityContext.sysctls[3].name: Duplicate value: "a.b"',
    ),
    "profile of no kind": (
        {"spec.securityContext": {"seccompProfile": {"type": "X"}}},
        'spec.securityContext.seccompProfile.type: Unsupported value: "X": supported values: "Localhost",'
        ' "RuntimeDefault", "Unconfined"',
    ),
    "profile of no file": (
        {"spec.securityContext": {"seccompProfile": {"type": "Localhost"}}},
        "spec.securityContext.seccompProfile.localhostProfile: Required value: must be set when seccomp"
        " type is Localhost",
    ),
    "profile with a file": (
        {"spec.securityContext": {"seccompProfile": {"type": "Unconfined", "localhostProfile": "x"}}},
        'spec.securityContext.seccompProfile.localhostProfile: Invalid value: {"Type":"Unconfined",'
        '"LocalhostProfile":"x"}: can only be set when seccomp type is Localhost',
    ),
    "armour": (
        {"spec.securityContext": {"appArmorProfile": {"type": "Localhost", "localhostProfile": " "}}},
        'spec.securityContext.appArmorProfile.localhostProfile: Invalid value: " ": must not be padded with whitespace',
    ),
    "armour with a file": (
        {"spec.securityContext": {"appArmorProfile": {"type": "RuntimeDefault", "localhostProfile": "x"}}},
        'spec.securityContext.appArmorProfile.localhostProfile: Invalid value: "x": can only be set when'
        " AppArmor type is Localhost",
    ),
    "changes of the node": (
        {"spec.hostPID": True, "spec.shareProcessNamespace": True},
        "spec.securityContext.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID"
        " cannot both be enabled",
    ),
    "another system": (
        {"spec.os": {"name": "X"}},
        'spec.os: Unsupported value: "X": supported values: "linux", "windows"',
    ),
    "linux with windows": (
        {"spec.os": {"name": "linux"}, "spec.securityContext": {"windowsOptions": {"runAsUserName": "x"}}},
        "spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod",
    ),
    "own users and the node's network": (
        {"spec.hostUsers": False, "spec.hostNetwork": True, "spec.hostPID": True},
        "spec.hostNetwork: Forbidden: when `pod.Spec.HostUsers` is false",
        "spec.HostPID: Forbidden: when `pod.Spec.HostUsers` is false",
    ),
    "proc": (
        c(securityContext={"procMount": "X"}),
        'spec.containers[0].securityContext.procMount: Unsupported value: "X": supported values: "Default", "Unmasked"',
    ),
    "proc as it is": (
        c(securityContext={"procMount": "Unmasked"}),
        'spec.containers[0].securityContext.procMount: Invalid value: "Unmasked": `hostUsers` must be false'
        " to use `Unmasked`",
    ),
    "one process table of the host": (
        {"spec.shareProcessNamespace": True, "spec.hostPID": True},
        "spec.securityContext.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID"
        " cannot both be enabled",
    ),
    "profile without type": (
        {"spec.securityContext": {"seccompProfile": {}, "appArmorProfile": {}}},
        "spec.securityContext.seccompProfile.type: Required value: type is required when seccompProfile is set",
        "spec.securityContext.appArmorProfile.type: Required value: type is required when appArmorProfile is set",
    ),
    "profile elsewhere": (
        {"spec.securityContext": {"seccompProfile": {"type": "Localhost", "localhostProfile": "../a"}}},
        "spec.securityContext.seccompProfile.localhostProfile: Invalid value: \"../a\": must not contain '..'",
    ),
    "apparmor": (
        c(securityContext={"appArmorProfile": {"type": "X"}}),
        'spec.containers[0].securityContext.appArmorProfile.type: Unsupported value: "X": supported values:'
        ' "Localhost", "RuntimeDefault", "Unconfined"',
    ),
    "apparmor without a profile": (
        {"spec.securityContext": {"appArmorProfile": {"type": "Localhost"}}},
        "spec.securityContext.appArmorProfile.localhostProfile: Required value: must be set when AppArmor"
        " type is Localhost",
    ),
    "apparmor with a long profile": (
        {"spec.securityContext": {"appArmorProfile": {"type": "Localhost", "localhostProfile": "a" * 4096}}},
        "spec.securityContext.appArmorProfile.localhostProfile: Too long: may not be more than 4095 bytes",
    ),
    "message queues of the host": (
        {"spec.hostIPC": True, "spec.securityContext": {"sysctls": [{"name": "kernel.msgmax", "value": "1"}]}},
        'spec.securityContext.sysctls[0].name: Invalid value: "kernel.msgmax": may not be specified when'
        " 'hostIPC' is true",
    ),
    "no system": (
        {"spec.os": {"name": ""}},
        "spec.os.name: Required value",
    ),
    "profile on windows": (
        {"spec.os": {"name": "windows"}, **c(securityContext={"seccompProfile": {"type": "Unconfined"}})},
        "spec.containers[0].securityContext.seccompProfile: Forbidden: cannot be set for a windows pod",
    ),
}


@cases(
    context=("pods", pod(), SECURITY),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
