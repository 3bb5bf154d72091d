"""How a forked process exits."""

import subprocess
import sys

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

SCRIPT = """
import atexit
from django.conf import settings
settings.configure()
from core.simulator.processes import prefork
try:
    prefork.run_in_background(lambda: atexit.register(print, "child's exit handler"))()
finally:
    print("parent's cleanup")
"""


def test_a_fork_runs_its_exit_handlers_but_not_the_cleanup_of_its_parent():
    output = subprocess.check_output([sys.executable, "-c", SCRIPT], cwd=ROOT, text=True, timeout=60)
    assert output.splitlines() == ["child's exit handler", "parent's cleanup"]
