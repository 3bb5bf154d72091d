"""`make test` and `make test-system` run every test between them, and CI runs both."""

import ast
import re
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.machine import ROOT
from tests.tools import suites
from tests.tools.table import TOOLS

SOURCES = [path for path in sorted((ROOT / "tests").rglob("*.py")) if "node_modules" not in path.parts]
REPLAY = "tests/system/replay.py"  # collected only where its recordings are


def options_of(target):
    """Return the options that a make target gives pytest."""
    recipe = subprocess.check_output(["make", "--dry-run", target], cwd=ROOT, text=True)
    (options,) = re.findall(r" -m pytest (.*)", recipe)
    return shlex.split(options)


def collect(options):
    command = [sys.executable, "-m", "pytest", *options, "--collect-only", "--verbosity=-1", "-n0"]
    return subprocess.check_output(command, cwd=ROOT, text=True)


def ids_in(output):
    return {line for line in output.splitlines() if re.match(r"tests/\S+\.py::", line)}


def defined_tests():
    for path in SOURCES:
        for node in ast.parse(path.read_text()).body:
            if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and node.name.startswith("test_"):
                yield str(path.relative_to(ROOT)), node.name


@pytest.mark.slow
@pytest.mark.system
def test_every_test_is_in_exactly_one_target():
    with ThreadPoolExecutor() as pool:
        outputs = list(pool.map(collect, [options_of("test"), options_of("test-system"), []]))
    basic, system, everything = map(ids_in, outputs)
    assert not basic & system
    assert basic | system == everything

    names = (test.partition("[")[0].split("::") for test in everything)
    collected = {(parts[0], parts[-1]) for parts in names}
    assert {test for test in defined_tests() if test[0] != REPLAY} - collected == set()

    assert f"Not run: {len(system)} system tests" in outputs[0]
    assert outputs[0].endswith("use `make test-system`.\n")

    folders = {test.split("/")[1] for test in everything}
    assert folders - {test.split("/")[1] for test in basic} == {"lint", "tutorials"}


def test_no_test_can_be_skipped():
    skipping = re.compile(r"\b(pytest|mark|unittest)\.(skip|xfail|importorskip)")
    assert [path for path in SOURCES if skipping.search(path.read_text())] == []


def test_ci_runs_both_targets():
    targets = re.findall(r"^make ([\w-]+)", (ROOT / ".ci" / "run").read_text(), re.MULTILINE)
    assert {"lint", "test", "test-system"} <= set(targets)


def test_the_path_of_make_test_has_no_system_tool(pytestconfig):
    path = suites.base_path(pytestconfig)
    programs = [program for tool in TOOLS.values() for program in tool.programs]
    assert [program for program in (*programs, "git") if shutil.which(program, path=path)] == []
    assert shutil.which("bash", path=path)
