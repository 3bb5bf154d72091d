"""How many processes `up` starts."""

import os
from math import inf
from pathlib import Path

import pytest

from core.simulator.processes import sizing, supervisor
from core.simulator.processes.sizing import size_for

pytestmark = pytest.mark.quick

GIB = 1 << 30


@pytest.mark.parametrize(
    ("cores", "memory", "with_sqlite", "with_postgresql"),
    [
        (1, inf, (1, 1), (1, 1)),
        (2, GIB, (1, 1), (1, 1)),
        (2, 1.8 * GIB, (2, 1), (2, 1)),
        (2, inf, (2, 1), (2, 1)),
        (3, inf, (2, 1), (2, 1)),
        (4, inf, (2, 2), (2, 2)),
        (8, inf, (2, 4), (4, 4)),
        (64, inf, (2, 4), (6, 12)),
        (64, GIB, (1, 1), (1, 1)),
    ],
)
def test_size_follows_cores_memory_and_database(cores, memory, with_sqlite, with_postgresql):
    assert size_for(cores, memory, is_sqlite=True, can_share_ports=True) == with_sqlite
    assert size_for(cores, memory, is_sqlite=False, can_share_ports=True) == with_postgresql


@pytest.mark.parametrize(("cores", "workers"), [(1, 1), (2, 1), (4, 3), (64, 4)])
def test_a_private_instance_has_one_web_process(cores, workers):
    assert size_for(cores, inf, is_sqlite=True, can_share_ports=True, is_shared=False) == (1, workers)


def test_there_is_one_web_process_where_ports_cannot_be_shared():
    assert size_for(12, inf, is_sqlite=False, can_share_ports=False) == (1, 11)


@pytest.mark.parametrize(
    ("cgroup", "files", "cores"),
    [
        pytest.param(None, {}, 16, id="no cgroups"),
        pytest.param("0::/", {"cpu.max": "max 100000"}, 16, id="no quota"),
        pytest.param("0::/", {"cpu.max": "3200000 100000"}, 16, id="affinity is less"),
        pytest.param("0::/a/b", {"a/cpu.max": "250000 100000", "a/b/cpu.max": "max 100000"}, 3, id="quota of parent"),
        pytest.param("1:cpu,cpuacct:/x", {"cpu/cpu.cfs_quota_us": "50", "cpu/cpu.cfs_period_us": "100"}, 1, id="v1"),
        pytest.param("1:cpu:/", {"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100"}, 16, id="v1, no quota"),
    ],
)
def test_cores_are_limited_by_affinity_and_quota(tmp_path, monkeypatch, cgroup, files, cores):
    monkeypatch.setattr(os, "sched_getaffinity", lambda pid: set(range(16)), raising=False)
    write_cgroup(tmp_path, cgroup, files)
    assert sizing.usable_cores(tmp_path) == cores


def test_memory_is_limited_by_the_cgroup(tmp_path):
    assert sizing.usable_memory(tmp_path) > 4096
    write_cgroup(tmp_path, "0::/a", {"memory.max": "max", "a/memory.max": "4096"})
    assert sizing.usable_memory(tmp_path) == 4096


def write_cgroup(root: Path, cgroup: str | None, files: dict[str, str]) -> None:
    texts = {f"sys/fs/cgroup/{name}": text for name, text in files.items()}
    for name, text in (texts | ({"proc/self/cgroup": cgroup} if cgroup else {})).items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(f"{text}\n")


def test_each_worker_has_its_own_name(monkeypatch):
    monkeypatch.setenv(sizing.WORKER_VARIABLE, "2")
    monkeypatch.setenv(supervisor.WORKER_NAME, "east")
    names = {child.name: child.environment[supervisor.WORKER_NAME] for child in supervisor.children_of("worker")}
    assert names == {"worker": "east", "worker-2": "east-2"}
    assert [child.name for child in supervisor.children_of("beat")] == ["beat"]
