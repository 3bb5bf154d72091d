"""The time limit of a worker's tasks."""

import signal
import subprocess
import sys

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

SCRIPT = """
import re, time
from core.simulator.processes.watchdog import Watchdog

watchdog = Watchdog()
watchdog.enable(0.3)
with watchdog.watching():
    pass
time.sleep(0.5)
print("an idle worker lives", flush=True)

@watchdog.watching()
def hanging_task():
    with watchdog.watching():
        pass
    re.match("(a+)+b", "a" * 100)

hanging_task()
"""


def test_a_hanging_task_ends_the_process_and_logs_its_stack():
    done = subprocess.run(
        [sys.executable, "-c", SCRIPT], cwd=ROOT, capture_output=True, text=True, timeout=60, check=False
    )
    assert (done.returncode, done.stdout) == (-signal.SIGALRM, "an idle worker lives\n")
    assert "hanging_task" in done.stderr
