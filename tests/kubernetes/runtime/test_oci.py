"""`config.json`: what image and pod together make of a process, field by field."""

from functools import reduce
from typing import Any

import pytest

from core.kubernetes.runtime.accounts import user_of
from core.kubernetes.runtime.capabilities import CAPABILITY_NUMBERS, DEFAULT_CAPABILITIES
from core.kubernetes.runtime.images import resolve
from core.lib.kube.objects import Obj
from tests.support.kubernetes.runtime.oci import config
from tests.support.linux.kernel.node import run

pytestmark = pytest.mark.django_db


def at(config: Obj, path: str) -> Any:
    """The value at `linux.resources.cpu`; None where there is none."""
    return reduce(lambda value, name: (value or {}).get(name), path.split("."), config)


def allowed(*names: str) -> Obj:
    return {"securityContext": {"capabilities": {"add": list(names), "drop": ["ALL"]}}}


@pytest.mark.parametrize(
    ("container", "path", "value"),
    [
        pytest.param({}, "process.args", ["/docker-entrypoint.sh", "nginx", "-g", "daemon off;"], id="of-the-image"),
        pytest.param({"args": ["x"]}, "process.args", ["/docker-entrypoint.sh", "x"], id="args-replace-cmd"),
        pytest.param({}, "process.cwd", "/", id="no-working-directory"),
        pytest.param({"workingDir": "/srv"}, "process.cwd", "/srv", id="working-directory"),
        pytest.param({"tty": True}, "process.terminal", True, id="a-terminal"),
        pytest.param({}, "process.user", {"uid": 0, "gid": 0, "additionalGids": [0]}, id="root-by-the-image"),
        pytest.param(
            {"securityContext": {"runAsUser": 7, "runAsGroup": 8}},
            "process.user",
            {"uid": 7, "gid": 8, "additionalGids": [8]},
            id="somebody-by-the-pod",
        ),
        pytest.param({}, "process.capabilities.bounding", list(DEFAULT_CAPABILITIES), id="usual-capabilities"),
        pytest.param(allowed(), "process.capabilities.bounding", [], id="no-capabilities"),
        pytest.param(allowed("NET_ADMIN"), "process.capabilities.effective", ["CAP_NET_ADMIN"], id="one-capability"),
        pytest.param(
            {"securityContext": {"runAsUser": 7}}, "process.capabilities.effective", [], id="none-for-a-plain-user"
        ),
        pytest.param(
            {"securityContext": {"allowPrivilegeEscalation": False}},
            "process.noNewPrivileges",
            True,
            id="no-escalation",
        ),
        pytest.param({}, "process.apparmorProfile", "cri-containerd.apparmor.d", id="apparmor-by-default"),
        pytest.param(
            {"securityContext": {"privileged": True}}, "process.apparmorProfile", None, id="none-if-privileged"
        ),
        pytest.param(
            {"securityContext": {"seLinuxOptions": {"level": "s0:c1"}}},
            "process.selinuxLabel",
            "system_u:system_r:container_t:s0:c1",
            id="selinux",
        ),
        pytest.param({"securityContext": {"readOnlyRootFilesystem": True}}, "root.readonly", True, id="read-only-root"),
        pytest.param({"securityContext": {"privileged": True}}, "linux.maskedPaths", [], id="privileged-sees-all"),
        pytest.param({}, "linux.seccomp", None, id="unconfined-by-default"),
        pytest.param({}, "linux.resources.cpu", {"shares": 2, "period": 100_000}, id="no-cpu-asked-for"),
        pytest.param({}, "linux.resources.memory", None, id="no-memory-limit"),
        pytest.param({}, "process.oomScoreAdj", 1000, id="killed-first"),
        pytest.param(
            {"resources": {"requests": {"memory": "4Gi"}}},
            "process.oomScoreAdj",
            500,
            id="killed-later-the-more-it-asks",
        ),
        pytest.param(
            {"resources": {"limits": {"cpu": "1", "memory": "1Gi"}, "requests": {"cpu": "1", "memory": "1Gi"}}},
            "process.oomScoreAdj",
            -997,
            id="killed-last",
        ),
    ],
)
def test_a_container_s_fields_decide(container: Obj, path: str, value: Any) -> None:
    assert at(config(container), path) == value


@pytest.mark.soak
@pytest.mark.parametrize(
    ("spec", "own", "joined"),
    [
        pytest.param({}, {"mount", "cgroup", "pid"}, {"network", "ipc", "uts"}, id="usual"),
        pytest.param({"hostNetwork": True}, {"mount", "cgroup", "pid"}, {"ipc"}, id="the-host-s-network"),
        pytest.param({"hostPID": True}, {"mount", "cgroup"}, {"network", "ipc", "uts"}, id="the-host-s-processes"),
        pytest.param(
            {"shareProcessNamespace": True},
            {"mount", "cgroup"},
            {"network", "ipc", "uts", "pid"},
            id="one-table-of-processes",
        ),
    ],
)
def test_namespaces_are_its_own_or_the_pod_s(spec: Obj, own: set[str], joined: set[str]) -> None:
    found = config(**spec)["linux"]["namespaces"]
    assert {each["type"] for each in found if "path" not in each} == own
    assert {each["type"] for each in found if "path" in each} == joined


def test_supplemental_groups_are_listed() -> None:
    assert config(securityContext={"supplementalGroups": [9]})["process"]["user"]["additionalGids"] == [0, 9]


def test_users_of_images_are_numbers_or_taken_for_one() -> None:
    assert config(image="registry.k8s.io/pause:3.10")["process"]["user"] == {
        "uid": 65535,
        "gid": 65535,
        "additionalGids": [65535],
    }


def test_volumes_are_bound_from_the_pod_s_folder() -> None:
    mounts = [{"name": "v", "mountPath": "/a", "subPath": "x"}, {"name": "w", "mountPath": "/b", "readOnly": True}]
    first, second = (each for each in config({"volumeMounts": mounts})["mounts"] if each["destination"] in ("/a", "/b"))
    assert first["source"].endswith("/volume-subpaths/v/c/0")
    assert first["options"][-1] == "rw"
    assert (second["destination"], second["options"][-1]) == ("/b", "ro")


@pytest.mark.parametrize("uid", [0, 1000])
@pytest.mark.parametrize("changes", [{"drop": ["NET_RAW"]}, {"drop": ["ALL"], "add": ["NET_BIND_SERVICE"]}])
def test_proc_shows_the_same_capabilities(uid: int, changes: Obj) -> None:
    context = {"runAsUser": uid, "capabilities": changes}
    listed = config({"securityContext": context})["process"]["capabilities"]
    status, _, _ = run("cat", "/proc/self/status", user=user_of(resolve("nginx:1.27"), context))
    for field, name in (("CapBnd", "bounding"), ("CapEff", "effective")):
        mask = sum(1 << CAPABILITY_NUMBERS[each] for each in listed[name])
        assert f"{field}:\t{mask:016x}\n" in status
