"""The product runs in one thread with the browser's settings. Each story needs its own process for those settings."""

import os
import subprocess
import sys

import pytest

from tests.support.machine import ROOT
from tests.support.soak import sweep

STORIES = (
    "exec_and_watch interrupt_without_quorum time_travel lab_step two_requests_for_one_set_up drill_check demo fix "
    "fix_for_call"
)
CHECKED = ("drill_check",)  # runs a job


@pytest.fixture(scope="module")
def build(tmp_path_factory):
    return tmp_path_factory.mktemp("build")


@pytest.mark.parametrize("story", sweep(STORIES.split(), CHECKED))
def test_a_story_needs_no_second_thread(story, build, tmp_path):
    environment = os.environ | {"PLAY_BUILD": str(build), "CLUSTER_VIZ_DATA": str(tmp_path)}
    command = [sys.executable, "-m", "tests.support.seams", story]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr
    assert "Traceback" not in done.stderr
