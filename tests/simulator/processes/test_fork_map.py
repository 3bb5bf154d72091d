"""`fork_map`, in a process of its own, because the test process has threads."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.quick

SCRIPT = """
import os, signal
from core.simulator.jobs.fork_map import fork_map

reader, writer = os.pipe()
jobs = [lambda: os.read(reader, 1), lambda: os._exit(1), lambda: os.write(writer, b"x"), signal.pause, signal.pause]
results = fork_map(lambda job: job(), jobs, 2)
print(next(results), next(results), next(results))
results.close()
try:
    os.waitpid(-1, os.WNOHANG)
except ChildProcessError:
    print("no children")
"""


def test_results_keep_their_order_a_dead_child_gives_none_and_closing_ends_the_rest():
    result = subprocess.run([sys.executable, "-c", SCRIPT], capture_output=True, text=True, timeout=60, check=True)
    assert result.stdout == "b'x' None 1\nno children\n"
