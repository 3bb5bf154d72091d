"""The job server with real processes: shared limits, cancellation, and failures."""

import os
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from queue import Queue

import pytest

from core.simulator.jobs import child, launcher
from core.simulator.jobs.client import JobClient, check_admission
from core.simulator.jobs.protocol import JobCanceled, JobDied, JobRefused, JobStalled, Reply, Request, Requester
from core.simulator.jobs.queue import REQUESTER_MAX, SLOTS
from core.simulator.processes.listing import command_of
from core.teaching.scripts import checks, jobs
from tests.support.machine import ROOT, eventually
from tests.support.simulator.jobs import functions

OTHER_CLIENT = """
import os
from core.simulator.jobs.client import JobClient
print(*JobClient("check", on_position=print).results(lambda: (os.getppid,)))
"""
KILLED_OWNER = """
import os
from core.simulator.jobs import launcher
launcher.connect()
print(*launcher._servers, flush=True)
os.kill(os.getpid(), 9)
"""


@pytest.fixture(scope="module", autouse=True)
def as_web_process():
    launcher._socket_name.cache_clear()  # an earlier test may have had other folders than a new process has
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(launcher, "is_web_process", True, raising=False)
        yield


class Holder:
    """A job that keeps its slot until `finish`."""

    def __init__(self, release):
        self.release = release
        self.results = JobClient("check").results(lambda: (functions.hold, release))
        self.pid, self.server = next(self.results)

    def finish(self):
        self.release.touch()
        assert list(self.results) == ["released"]

    def close(self):
        self.results.close()


@pytest.fixture
def holders(tmp_path):
    """Jobs in all slots."""
    with ExitStack() as stack:
        yield [stack.enter_context(closing(Holder(tmp_path / str(slot)))) for slot in range(SLOTS)]


def test_two_processes_share_the_slots(holders):
    with subprocess.Popen([sys.executable, "-uc", OTHER_CLIENT], cwd=ROOT, stdout=subprocess.PIPE, text=True) as other:
        position = other.stdout.readline()
        holders[0].finish()
        assert (position, other.stdout.read()) == ("1\n", f"0\n{holders[0].server}\n")


@pytest.mark.soak
def test_a_command_does_not_serve_other_processes(tmp_path):
    options = {"cwd": ROOT, "env": os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path)}, "text": True}
    command = [sys.executable, "-uc", f"{OTHER_CLIENT}os.read(0, 1)"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, **options) as first:
        assert first.stdout.readline() == "0\n"
        server = int(first.stdout.readline())
        assert int(subprocess.check_output(command, input="", timeout=120, **options).split()[-1]) != server


def test_checks_show_their_position_and_grading_overtakes_them(holders):
    checks.submit(1, lambda: jobs.call(int))
    eventually(lambda: checks.position(1) == 1)
    checks.submit(2, lambda: jobs.call(int), kind="grading")
    eventually(lambda: (checks.position(1), checks.position(2)) == (2, 1))
    holders[0].finish()
    eventually(lambda: (checks.position(1), checks.position(2)) == (None, None))


def test_canceling_frees_the_position_or_the_slot(holders):
    positions = []
    for _ in range(2):
        positions.clear()
        with pytest.raises(JobCanceled):
            next(JobClient("check", is_wanted=lambda: not positions, on_position=positions.append).results(tuple))
        assert positions == [1]
    os.kill(holders[0].pid, signal.SIGSTOP)  # so that it cannot exit by itself
    holders[0].close()
    assert jobs.call(abs, -1) == 1
    assert not command_of(holders[0].pid)


def test_requests_are_acknowledged_or_refused(holders):
    student = Requester("student 0", is_limited=True)
    with ExitStack() as stack:
        for position in range(1, REQUESTER_MAX + 1):
            connection = stack.enter_context(launcher.connect())
            connection.send(Request("check", student))
            assert connection.recv() == (Reply.POSITION, position)
        with pytest.raises(JobRefused, match=r"try again in \d+ s"):
            next(JobClient("prediction", student).results(tuple))
        with pytest.raises(JobRefused):
            check_admission("report", student, timeout=60)


@pytest.mark.parametrize(
    ("kind", "arguments", "message"),
    [
        ("check", (divmod, 1, 0), "without a result"),
        ("check", (signal.raise_signal, signal.SIGKILL), "without a result"),
        ("check", (bytes, child.MEMORY_MAX), "memory limit"),
        ("check", (functions.spin,), "limit of 30 s of CPU time"),
        ("unknown", (), "without a result"),
    ],
)
def test_a_job_fails_alone(holders, kind, arguments, message):
    holders[0].finish()
    with pytest.raises(JobDied, match=message):
        next(JobClient(kind).results(lambda: arguments))
    holders[1].finish()
    assert jobs.call(os.getppid) == holders[1].server


def test_a_killed_server_loses_no_job(holders):
    positions = Queue()
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(list, JobClient("grading", on_position=positions.put).results(lambda: (abs, -1)))
        assert positions.get(timeout=60) == 1
        os.kill(holders[0].server, signal.SIGKILL)
        assert waiting.result() == [1]
    holders[0].finish()


def test_the_server_exits_with_the_process_that_started_it(tmp_path):
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path)}
    command = [sys.executable, "-c", KILLED_OWNER]
    owner = subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, timeout=120, check=False)
    server = int(owner.stdout)
    eventually(lambda: not command_of(server))


def test_changed_code_gets_another_server(settings, tmp_path):
    settings.BASE_DIR = tmp_path
    source = tmp_path / "core" / "module.py"
    source.parent.mkdir()
    source.touch()
    name = launcher._socket_name.__wrapped__
    before = name()
    assert name() == before
    eventually(lambda: source.write_text("changed") and name() != before)


@pytest.mark.parametrize("python", ["/bin/sh", "/nonexistent"])
def test_a_server_that_cannot_start_stalls_the_job_so_that_grading_repeats_it(monkeypatch, python):
    launcher.stop()
    monkeypatch.setattr(sys, "executable", python)
    with pytest.raises(JobStalled):
        jobs.call(int)
