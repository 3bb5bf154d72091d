"""A process lowers its own priority, and never that of a session that it shares."""

import subprocess
import sys

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

SCRIPT = """
import os, pathlib, sys
from core.simulator.processes import priority
priority.AUTOGROUP = pathlib.Path(sys.argv[1])
priority.lower_priority(40)
print(os.nice(0), end="")
"""


@pytest.mark.parametrize(("is_leader", "name"), [(True, "autogroup"), (False, "autogroup"), (True, "no/autogroup")])
def test_only_the_leader_of_a_session_changes_its_autogroup(tmp_path, is_leader, name):
    command = [sys.executable, "-c", SCRIPT, tmp_path / name]
    nice = subprocess.check_output(command, cwd=ROOT, start_new_session=is_leader, text=True)
    assert int(nice) >= 19
    assert [path.read_text() for path in tmp_path.iterdir()] == ([nice] if is_leader and name == "autogroup" else [])
