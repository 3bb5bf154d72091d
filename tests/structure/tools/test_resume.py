"""An interrupted or failed run repeats what has not passed, and only while the code is the same."""

import os
import subprocess
import sys

import pytest

from tests.support.machine import ROOT
from tests.support.tools import repository, resume
from tests.support.tools.ledger import Ledger

TESTS = """
import os, pytest

@pytest.fixture(autouse=True)
def log(request):
    with open("ran", "a") as file:
        print(request.node.nodeid, file=file)
    yield
    assert not getattr(request.node, "fails_later", False)

def test_first():
    pass

def test_second(request):
    if __name__ == "test_b":
        exec(os.environ["FAULT"])
"""


def run(folder, *options, fault="", soak=""):
    """Return the exit status of pytest, and the tests that it started."""
    for name in ("test_a.py", "test_b.py"):
        (folder / name).write_text(TESTS)
    (folder / "ran").write_text("")
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-p",
        "xdist",
        "-p",
        "tests.support.tools.suites",
        "--ledger=ledger",
        *options,
    ]
    environment = {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "FAULT": fault, "SOAK": soak}
    status = subprocess.call(command, cwd=folder, env=os.environ | environment)
    return status, (folder / "ran").read_text().split()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "workers"),
    [("assert False", 1), ("request.node.fails_later = True", 0), ("os._exit(1)", 0), ("raise KeyboardInterrupt", 0)],
)
def test_only_the_unfinished_file_is_repeated(tmp_path, fault, workers):
    assert run(tmp_path, f"-n{workers}", fault=fault)[0] != 0
    assert run(tmp_path, f"-n{workers}") == (0, ["test_b.py::test_first", "test_b.py::test_second"])
    assert run(tmp_path, f"-n{workers}") == (0, [])
    assert set(Ledger(tmp_path / "ledger").costs()["python"]) == {"test_a.py", "test_b.py"}


@pytest.mark.slow
def test_a_soak_repeats_single_tests(tmp_path):
    run(tmp_path, fault="assert False", soak="1")
    assert run(tmp_path, soak="1") == (0, ["test_b.py::test_second"])


def test_a_partial_line_loses_no_other_result(tmp_path):
    ledger = Ledger(tmp_path / "ledger")
    ledger.add("before", passed=True)
    ledger.add("killed", passed=True)
    ledger.path.write_text(ledger.path.read_text()[:-3])
    ledger.add("after", passed=True)
    assert list(ledger.passed()) == ["before", "after"]


def commit(folder):
    repository.git(folder, "add", ".")
    settings = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    repository.git(folder, *settings, "commit", "-m", "test")


@pytest.mark.system
def test_any_change_but_that_of_the_costs_starts_a_new_run(tmp_path, monkeypatch):
    assert resume.run_id(tmp_path) != resume.run_id(tmp_path)
    subprocess.check_call(["git", "init", tmp_path])
    record = tmp_path / "tests/support/tools/durations.json"
    record.parent.mkdir(parents=True)
    record.write_text("1")
    commit(tmp_path)
    seen = [resume.run_id(tmp_path)]
    record.write_text("2")
    assert resume.run_id(tmp_path) in seen

    file = tmp_path / "ä b.py"
    changes = (
        file.touch,
        lambda: file.write_text("1"),
        lambda: commit(tmp_path),
        lambda: file.write_text("2"),
        file.unlink,
        lambda: monkeypatch.setenv("SEEDS", "3"),
    )
    for change in changes:
        change()
        seen.append(resume.run_id(tmp_path))
    assert len(set(seen)) == len(seen)
    assert repository.recent_changes(tmp_path, 5) == ["tests/support/tools/durations.json", "ä b.py"]
