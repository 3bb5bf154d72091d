"""Presents the lines of the script language on a running instance."""

import pytest

from bench.visitor import Browser
from tests.support.machine import Machine
from tests.support.system.demos import present
from tests.support.teaching.labs.script_lines import PASSING, demo_text

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]


@pytest.mark.soak
def test_lines_mean_the_same_on_a_live_cluster(tmp_path):
    paused = "> speed 0\n> kubectl exec one -- hostname\none"
    (tmp_path / "lines.txt").write_text(demo_text("> speed 10", *PASSING.values(), paused))
    with (
        Machine("--no-demo", "--labs", str(tmp_path)) as machine,
        Browser(f"http://127.0.0.1:{machine.port}") as browser,
    ):
        assert list(present(browser, "lines", len(PASSING) + 2)) == []
        assert "Traceback" not in machine.log_path.read_text()
