"""An interrupted run of the histories continues where it stopped."""

import subprocess
import sys

import pytest

from tests.support.machine import ROOT
from tests.support.tools.ledger import Ledger

pytestmark = [pytest.mark.long, pytest.mark.slow]


def test_only_the_histories_that_have_not_passed_run_again(tmp_path):
    ledger = Ledger(tmp_path / "ledger.jsonl")
    ledger.add("history 2", passed=True, steps={"workers killed": 1000})
    ledger.add("history 3", passed=False)

    command = [sys.executable, "-m", "tests.support.histories", "2-3", f"--ledger={ledger.path}"]
    output = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout

    kills = ledger.passed()["history 3"]["steps"].get("workers killed", 0)
    assert f"workers killed {1000 + kills}" in output
