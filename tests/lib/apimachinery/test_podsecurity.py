"""The controls of the Pod Security Standards, with the messages of a real API server."""

import pytest

from core.lib.apimachinery.podsecurity.labels import PREFIX, Level, policy_of
from core.lib.apimachinery.podsecurity.standards import describe, violations

pytestmark = pytest.mark.quick

UNCONFINED = {"type": "Unconfined"}
UNSAFE = {
    "metadata": {"annotations": {"container.apparmor.security.beta.kubernetes.io/a": "unconfined"}},
    "spec": {
        "hostNetwork": True,
        "hostPID": True,
        "securityContext": {
            "runAsUser": 0,
            "runAsNonRoot": False,
            "seccompProfile": UNCONFINED,
            "appArmorProfile": UNCONFINED,
            "seLinuxOptions": {"type": "x", "user": "u", "role": "r"},
            "sysctls": [{"name": "kernel.foo"}],
        },
        "volumes": [{"name": "h", "hostPath": {}}, {"name": "n", "nfs": {}}, {"name": "s", "secret": {}}],
        "initContainers": [
            {
                "name": "a",
                "ports": [{"hostPort": 80}, {"hostPort": 100}],
                "livenessProbe": {"httpGet": {"host": "b"}},
                "securityContext": {"privileged": True, "capabilities": {"add": ["SYS_ADMIN", "CHOWN"]}},
            }
        ],
        "containers": [{"name": "b", "securityContext": {"seLinuxOptions": {"type": "y"}}}],
    },
}
HARDENED = {
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"], "add": ["NET_BIND_SERVICE"]},
    "runAsNonRoot": True,
    "seccompProfile": {"type": "RuntimeDefault"},
}


def pod(context, **spec):
    return {"spec": {"containers": [{"name": "a", "securityContext": context}], **spec}}


def test_baseline_reports_every_violation_in_order():
    assert describe(violations(Level("baseline"), UNSAFE)) == (
        'forbidden AppArmor profiles (pod and annotation must not set AppArmor profile type to "Unconfined",'
        ' "container.apparmor.security.beta.kubernetes.io/a="unconfined""), non-default capabilities (container "a"'
        ' must not include "SYS_ADMIN" in securityContext.capabilities.add), host namespaces (hostNetwork=true,'
        ' hostPID=true), hostPath volumes (volume "h"), hostPort (container "a" uses hostPorts 100, 80), probe or'
        ' lifecycle host (container "a" uses probe or lifecycle host "b"), privileged (container "a" must not set'
        ' securityContext.privileged=true), seLinuxOptions (pod and container "b" set forbidden'
        ' securityContext.seLinuxOptions: types "x", "y"; user may not be set; role may not be set), seccompProfile'
        ' (pod must not set securityContext.seccompProfile.type to "Unconfined"), forbidden sysctls (kernel.foo)'
    )


def test_restricted_replaces_the_weaker_controls():
    found = violations(Level("restricted"), UNSAFE)
    assert not {"non-default capabilities", "hostPath volumes"} & {violation.reason for violation in found}
    assert describe(found[7:]) == (
        'allowPrivilegeEscalation != false (containers "a", "b" must set securityContext.allowPrivilegeEscalation='
        'false), unrestricted capabilities (containers "a", "b" must set securityContext.capabilities.drop=["ALL"];'
        ' container "a" must not include "CHOWN", "SYS_ADMIN" in securityContext.capabilities.add), restricted volume'
        ' types (volumes "h", "n" use restricted volume types "hostPath", "nfs"), runAsNonRoot != true (pod must not'
        " set securityContext.runAsNonRoot=false), runAsUser=0 (pod must not set runAsUser=0), seccompProfile (pod must"
        ' not set securityContext.seccompProfile.type to "Unconfined")'
    )


@pytest.mark.parametrize(
    ("level", "checked", "reasons"),
    [
        ("privileged:latest", UNSAFE, []),
        ("baseline:latest", pod({}), []),
        ("restricted:latest", pod(HARDENED), []),
        ("restricted:latest", pod(HARDENED | {"runAsNonRoot": None}, securityContext={"runAsNonRoot": True}), []),
        ("restricted:v1.7", pod({}), ["runAsNonRoot != true"]),
        ("restricted:v1.22", pod(HARDENED | {"runAsUser": 0}), []),
        ("restricted:v1.23", pod(HARDENED | {"runAsUser": 0}), ["runAsUser=0"]),
        ("restricted:v1.35", pod(HARDENED | {"runAsUser": 0}, hostUsers=False), []),
        ("restricted:v1.25", pod({"runAsNonRoot": True}, os={"name": "windows"}), []),
        ("baseline:v1.34", pod({"procMount": "Unmasked"}, hostUsers=False), ["procMount"]),
        ("baseline:v1.35", pod({"procMount": "Unmasked"}, hostUsers=False), []),
        ("restricted:v1.35", pod(HARDENED | {"procMount": "Unmasked"}, hostUsers=False), ["procMount"]),
        (
            "baseline:v1.31",
            pod({}, securityContext={"sysctls": [{"name": "net.ipv4.tcp_rmem"}]}),
            ["forbidden sysctls"],
        ),
        ("baseline:v1.32", pod({}, securityContext={"sysctls": [{"name": "net.ipv4.tcp_rmem"}]}), []),
        ("baseline:v1.18", pod({"seccompProfile": UNCONFINED}), []),
        ("baseline:latest", pod({"windowsOptions": {"hostProcess": True}}), ["hostProcess"]),
    ],
)
def test_the_version_selects_the_controls(level, checked, reasons):
    assert [violation.reason for violation in violations(Level(*level.split(":")), checked)] == reasons


@pytest.mark.parametrize(
    ("labels", "levels"),
    [
        ({"enforce": "baseline", "enforce-version": "v1.30"}, "baseline:v1.30 privileged:latest baseline:v1.30"),
        ({"enforce": "restricted", "warn": "baseline"}, "restricted:latest privileged:latest baseline:latest"),
        ({"enforce": "strict", "audit": "strict"}, "restricted:latest privileged:latest privileged:latest"),
    ],
)
def test_labels_select_a_level_for_each_mode(labels, levels):
    assert " ".join(map(str, policy_of({PREFIX + name: value for name, value in labels.items()}))) == levels
