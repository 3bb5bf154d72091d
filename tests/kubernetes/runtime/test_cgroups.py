"""Requests and limits in the kernel's units, and where a container's group lies."""

import pytest

from core.kubernetes.runtime.cgroups import Limits, filesystem_path, oci_path

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("limits", "files"),
    [
        pytest.param(Limits(), {"cpu.max": "max 100000", "cpu.weight": "1", "memory.max": "max"}, id="best-effort"),
        pytest.param(Limits(cpu_request=1000), {"cpu.max": "max 100000", "cpu.weight": "39"}, id="one-cpu-asked-for"),
        pytest.param(
            Limits(cpu_limit=1000), {"cpu.max": "100000 100000", "cpu.weight": "39"}, id="a-limit-asks-as-well"
        ),
        pytest.param(Limits(cpu_limit=1), {"cpu.max": "1000 100000", "cpu.weight": "1"}, id="the-least-quota"),
        pytest.param(Limits(cpu_request=10**9), {"cpu.weight": "10000"}, id="the-most-weight"),
        pytest.param(
            Limits(500, 1500, 0, 1 << 30),
            {"cpu.max": "150000 100000", "cpu.weight": "20", "memory.max": "1073741824", "pids.max": "4096"},
            id="limits",
        ),
    ],
)
def test_control_files(limits: Limits, files: dict[str, str]) -> None:
    assert files.items() <= limits.files().items()


@pytest.mark.parametrize(
    ("qos", "path"),
    [
        ("Guaranteed", "kubepods.slice/kubepods-poda_b.slice/cri-containerd-1.scope"),
        ("Burstable", "kubepods.slice/kubepods-burstable.slice/kubepods-burstable-poda_b.slice/cri-containerd-1.scope"),
        (
            "BestEffort",
            "kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-poda_b.slice/cri-containerd-1.scope",
        ),
    ],
)
def test_a_group_lies_under_its_quality_of_service(qos: str, path: str) -> None:
    assert filesystem_path(qos, "a-b", "1") == f"/sys/fs/cgroup/{path}"
    assert oci_path(qos, "a-b", "1") == f"{path.split('/')[-2]}:cri-containerd:1"
