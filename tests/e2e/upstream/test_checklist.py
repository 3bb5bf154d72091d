"""The checklists agree with the code, the tests and the manual."""

import json
import re

import pytest
import yaml

from core.kubernetes.apiserver.verbs.effectless import no_effect_warnings
from core.lib.kube.definitions import RELEASE
from core.lib.kube.missing_kinds import MISSING
from core.lib.kube.settings import feature_gates
from core.lib.kube.settings.setting import read_declarations
from core.linux.programs.control_plane.flags import parse
from tests.support.configuration.kubelet import start
from tests.support.fields.table import CASES
from tests.support.machine import ROOT
from tests.support.upstream import checklist
from tests.support.upstream.checklist import GATES, WARNINGS

pytestmark = pytest.mark.quick

ENTRIES = [*GATES, *WARNINGS]
WARNING_CASES = yaml.safe_load((ROOT / "tests/kubernetes/apiserver/http/warnings.yaml").read_text())


def exists(test: str) -> bool:
    place, _, name = test.partition("::")
    if place in ("fields", "warnings"):
        return name in (CASES if place == "fields" else WARNING_CASES)
    path = ROOT / "tests" / ("e2e/upstream/test_behavior.py" if place == "behavior" else place)
    return path.is_file() and f"def {name}(" in path.read_text()


def test_the_checklist_is_that_of_the_release_that_the_simulator_follows():
    assert checklist.RELEASE == RELEASE
    assert feature_gates.KNOWN["kubernetes"] == f"Kubernetes {RELEASE}"


def test_each_gate_that_is_on_by_default_has_one_entry():
    known = read_declarations(feature_gates.GATES)["kubernetes"]
    listed = sorted(name for entry in GATES for name in entry.names)
    assert listed == sorted(name for name, gate in known.items() if gate.default)


def test_each_entry_is_either_invisible_or_has_another_state():
    unclear = [
        each.names for each in ENTRIES if bool(each.invisible) == bool(each.tested or each.is_warned or each.different)
    ]
    assert unclear == []


def test_each_named_test_exists():
    assert [test for entry in ENTRIES for test in entry.tested if not exists(test)] == []


def test_each_case_with_a_warning_is_in_the_checklist():
    named = {test for entry in WARNINGS for test in entry.tested}
    assert [name for name, case in WARNING_CASES.items() if case["warnings"] and f"warnings::{name}" not in named] == []


def test_each_named_field_gets_a_warning():
    for field in (field for entry in GATES for field in entry.fields):
        resource, path = field.split()
        obj = "any"
        for step in reversed(re.findall(r"\w+|\*", path)):
            obj = [obj] if step == "*" else {step: obj}
        assert no_effect_warnings(resource, obj, None)[0].startswith(f"{path} is stored but has no effect")


def test_each_named_kind_is_refused():
    assert {kind for entry in GATES for kind in entry.kinds} <= {row.kind for row in MISSING}


def test_each_named_flag_is_reported():
    for line in (line for entry in GATES for line in entry.flags):
        program, flag = line.split()
        assert flag in parse(program, [f"{flag}=a"]).without_effect(program, {})


@pytest.mark.parametrize(
    ("name", "value"), [pytest.param(*setting, id=setting[0]) for entry in GATES for setting in entry.kubelet.items()]
)
def test_the_kubelet_reports_a_named_setting(name, value):
    assert f"no effect in the simulator: {name}" in start(f"{name}: {json.dumps(value)}")


def test_the_manual_lists_each_difference():
    manual = (ROOT / "docs/reference/differences.md").read_text()
    for part in (checklist.gates_table(), checklist.warned_gates(), checklist.warnings_table()):
        assert part in manual, "run `make docs`"
    assert [row.kind for row in MISSING if row.kind not in manual] == []
