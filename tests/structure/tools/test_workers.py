"""The long runs use all cores, within the machine's memory."""

import os
import subprocess
import tempfile
from contextlib import nullcontext
from math import inf
from pathlib import Path

import pytest

from tests.support.machine import ROOT
from tests.support.tools import suites, workers
from tests.support.tools.workers import GIB

pytestmark = pytest.mark.quick


@pytest.fixture
def machine_with(monkeypatch):
    def resize(cores, gib):
        monkeypatch.setattr(workers, "usable_cores", lambda: cores)
        monkeypatch.setattr(workers, "usable_memory", lambda: gib * GIB)

    monkeypatch.delenv(workers.VARIABLE, raising=False)
    return resize


@pytest.mark.parametrize(
    ("cores", "gib", "expected"),
    [
        (2, 3.8, 3),
        (16, 64, 17),
        (16, 15.5, 7),
        (8, 2, 2),
        (8, 0.5, 1),
        (8, inf, 9),
    ],
)
def test_cores_and_memory_decide(machine_with, cores, gib, expected):
    machine_with(cores, gib)
    assert suites.pytest_xdist_auto_num_workers() == expected


def test_a_variable_overrides_both(machine_with, monkeypatch):
    machine_with(2, 1)
    monkeypatch.setenv(workers.VARIABLE, "6")
    assert workers.worker_count(spare=1) == 6


@pytest.mark.parametrize("value", ["0", "-1", "all", "1.5"])
def test_an_invalid_number_is_refused(monkeypatch, value):
    monkeypatch.setenv(workers.VARIABLE, value)
    with pytest.raises(SystemExit, match="TEST_WORKERS must be a number"):
        workers.worker_count()


@pytest.mark.parametrize("target", ["test-rest", "soak"])
def test_no_long_target_fixes_the_number(target):
    recipe = subprocess.check_output(["make", "--dry-run", target], cwd=ROOT, text=True)
    assert recipe.count(" -n auto ") == recipe.count(" -m pytest ") > 0


def test_a_pool_deletes_the_files_of_its_processes():
    with workers.process_pool(nullcontext) as pool:
        assert pool.submit(os.getpid).result() != os.getpid()
        folder = Path(pool.submit(tempfile.mkdtemp).result())
        assert folder.exists()
    assert not folder.exists()
