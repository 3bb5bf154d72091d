"""The system calls of `create` and `start`: a call for everything the config asks for, and none for what it does not."""

from itertools import groupby
from typing import Any

import pytest

from core.kubernetes.runtime.snapshots import Mount
from core.kubernetes.runtime.syscalls import ABOUT, Syscall, Who, sequence
from core.lib.kube.objects import Obj
from tests.support.kubernetes.runtime.oci import config

pytestmark = pytest.mark.django_db


def calls(container: Obj | None = None, **spec: Any) -> list[Syscall]:
    mount = Mount(("/below",), "/own/fs", "/own/work", "/run/k8s.io/c/rootfs")
    return sequence(config(container, **spec), mount, "/sys/fs/cgroup/x", {"memory.max": "1024"})


def names(found: list[Syscall]) -> list[str]:
    return [call.call.partition("(")[0] for call in found]


def test_they_come_in_the_order_in_which_each_needs_the_one_before() -> None:
    found = names(calls({"securityContext": {"allowPrivilegeEscalation": False}}))
    order = [
        "mkdir",
        "mount",
        "clone3",
        "setns",
        "unshare",
        "pivot_root",
        "umount2",
        "prctl",
        "chdir",
        "capset",
        "wait4",
    ]
    assert [found.index(name) for name in order] == sorted(found.index(name) for name in order)


def test_a_container_waits_at_the_door_until_it_is_started() -> None:
    *_, door, start, program, parent = calls()
    assert [call.who for call in (door, start, program, parent)] == [Who.INIT, Who.START, Who.INIT, Who.SHIM]
    assert "exec.fifo" in door.call
    assert program.call.startswith('execve(["/docker-entrypoint.sh", "nginx"')


@pytest.mark.quick
def test_each_level_does_its_part_and_hands_on() -> None:
    assert [who for who, _ in groupby(calls(), key=lambda call: call.who)] == [
        "containerd",
        "containerd-shim-runc-v2",
        "runc create",
        "runc init",
        "runc start",
        "runc init",
        "containerd-shim-runc-v2",
    ]
    assert set(ABOUT) == set(Who)


def test_every_call_says_what_it_is_for() -> None:
    assert all(call.purpose for call in calls())


@pytest.mark.soak
@pytest.mark.parametrize(
    ("asked", "piece"),
    [
        pytest.param({"securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}}, "seccomp(", id="a-filter"),
        pytest.param({"securityContext": {"seLinuxOptions": {"level": "s0"}}}, "attr/exec", id="a-label"),
        pytest.param({"securityContext": {"allowPrivilegeEscalation": False}}, "NO_NEW_PRIVS", id="no-escalation"),
        pytest.param(
            {"securityContext": {"readOnlyRootFilesystem": True}}, '"/", NULL, MS_BIND|MS_REMOUNT', id="read-only"
        ),
        pytest.param({"workingDir": "/srv"}, "mkdirat(", id="a-working-directory"),
        pytest.param({"volumeMounts": [{"name": "v", "mountPath": "/data"}]}, "empty-dir/v", id="a-volume"),
    ],
)
def test_only_what_is_asked_for_is_called(asked: Obj, piece: str) -> None:
    assert any(piece in call.call for call in calls(asked))
    assert not any(piece in call.call for call in calls())


def test_namespaces_of_the_host_are_neither_left_nor_joined() -> None:
    assert any("CLONE_NEWNET" in call.call for call in calls())
    assert not any("CLONE_NEWNET" in call.call for call in calls(hostNetwork=True))
    assert names(calls()).count("clone3") == 2, "the first child of a new PID namespace is PID 1"
    assert names(calls(hostPID=True)).count("clone3") == 1
