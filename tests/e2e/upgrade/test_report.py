"""A resilience report that a release wrote can be compared with a new one, which keeps its fields."""

import json
import subprocess
import sys

import pytest

from core.lib.instance.paths import ROOT
from tests.support.upgrade.clusters import FIXTURES

REPORT = FIXTURES / "2f1a4656-report.json"
KEYED_BY_DATA = {"body", "targets", "translations"}  # their keys depend on the fault


def field_paths(value, prefix=""):
    if isinstance(value, list):
        for item in value:
            yield from field_paths(item, prefix)
    elif isinstance(value, dict):
        for key, item in value.items():
            yield f"{prefix}/{key}"
            if key not in KEYED_BY_DATA:
                yield from field_paths(item, f"{prefix}/{key}")


@pytest.mark.timeout(400)
def test_a_new_report_is_compared_with_the_released_one_and_has_its_fields():
    command = [sys.executable, ROOT / "manage.py", "resilience", REPORT.with_suffix(".yaml"), "--fault", "rollout"]
    done = subprocess.run([*command, "--json", "--compare", REPORT], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert "250 failed" in done.stderr
    assert done.stderr.count("survived -> not run") == 2
    assert "different baselines" in done.stderr
    released = json.loads(REPORT.read_text())
    assert set(field_paths(released)) - set(field_paths(json.loads(done.stdout))) == set()


@pytest.mark.timeout(600)
def test_a_new_report_has_the_released_findings_and_their_fields():
    path = FIXTURES / "4cfee4b9-report.json"
    command = [sys.executable, ROOT / "manage.py", "resilience", path.with_suffix(".yaml"), "--json", "--compare", path]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert "(unchanged)" in done.stderr
    released, new = json.loads(path.read_text()), json.loads(done.stdout)
    assert set(field_paths(released)) - set(field_paths(new)) == set()
    before, after = ({(each["weakness"], each["line"]) for each in report["findings"]} for report in (released, new))
    assert after == before
