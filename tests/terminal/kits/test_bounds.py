"""Work on a kit stops at a limit, and says so."""

import pytest

from core.linux.kernel.inodes import FILE, Inode
from core.teaching.kit_check import report
from core.terminal.kits import charts
from core.terminal.workstation.git.worktree import Worktree
from tests.support.terminal.kits.course import chart, kit_of

pytestmark = pytest.mark.quick


def test_check_reports_the_files_that_it_skips(monkeypatch):
    monkeypatch.setattr(report, "BYTES_MAX", 10)
    found = report.check_kit(kit_of({"a.md": "x" * 8, "b.md": "x" * 8}))
    assert (found.checked, [each.path for each in found.findings]) == (1, ["b.md"])


def test_chart_listing_stops(monkeypatch):
    monkeypatch.setattr(charts, "LISTING_MAX", 10)
    kit = kit_of({f"{name}/Chart.yaml": chart(name, "1.0.0") for name in "ab"})
    assert [each.name for each in charts.all_charts(kit)] == ["a"]


def test_diff_stops():
    original = {f"/c/{number}": Inode(FILE, "a\n" * 2000) for number in range(100)}
    output = Worktree("/c", "/c", None, original, {}).diff([])
    assert output.endswith("name fewer files\n")
    assert 0 < output.count("diff --git") < 100
