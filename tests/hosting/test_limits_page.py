"""docs/reference/limits.md states the limits that the code has."""

import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

pytestmark = pytest.mark.quick

PAGE = Path(__file__).resolve().parents[2] / "docs" / "reference/limits.md"
ROW = re.compile(r"\| .+ \| (?P<number>[\d,.]+) ?(?P<unit>\w*).* <!-- (?P<constant>[\w.]+) --> \|")
UNITS = {"KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30}


def test_every_row_states_the_value_of_its_constant():
    lines = [line for line in PAGE.read_text().splitlines() if line.startswith("| ") and not line.endswith("| limit |")]
    assert len(lines) > 40
    assert [line for line in lines if not ROW.fullmatch(line)] == []
    rows = [ROW.fullmatch(line) for line in lines]
    stated = [(row["constant"], float(row["number"].replace(",", "")) * UNITS.get(row["unit"], 1)) for row in rows]
    assert stated == [(constant, resolve_name(constant)) for constant, _ in stated]
