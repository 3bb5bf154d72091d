"""`make check` and `make soak` run every test between them, and CI runs `make check`."""

import ast
import os
import re
import shutil
import subprocess
from fnmatch import fnmatchcase
from itertools import product

import pytest
from _pytest.mark.expression import Expression

from tests.support.machine import ROOT
from tests.support.soak import cases, sweep
from tests.support.system.postgres import ONLY_ON_POSTGRESQL
from tests.support.tools import search_path
from tests.support.tools.table import TOOLS

pytestmark = pytest.mark.quick

TESTS = ROOT / "tests"
SOURCES = {path: path.read_text() for path in sorted(TESTS.rglob("*.py")) if "node_modules" not in path.parts}
MARKERS = ("quick", "system", "soak")


def marker_expression(target):
    recipe = subprocess.check_output(["make", "--dry-run", target], cwd=ROOT, text=True)
    (expression,) = re.findall(r""" -m pytest .* -m ("[^"]+"|\w+)""", recipe)
    return Expression.compile(expression.strip('"'))


def test_every_test_is_in_exactly_one_target():
    expressions = {target: marker_expression(target) for target in ("test", "test-rest", "soak")}
    for quick, system, soak in product([False, True], repeat=3):
        markers = dict(zip(MARKERS, (quick, system, soak), strict=True))
        targets = [target for target, expression in expressions.items() if expression.evaluate(markers.get)]
        needs_only_python = not system
        expected = "soak" if soak else "test" if quick and needs_only_python else "test-rest"
        assert targets == [expected], markers


def defines_test(source):
    functions = (node for node in ast.parse(source).body if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef))
    return any(function.name.startswith("test_") for function in functions)


def test_every_test_is_in_a_file_that_pytest_collects():
    collected_otherwise = {ROOT / ONLY_ON_POSTGRESQL, TESTS / "e2e/system/replay.py"}
    others = {path: source for path, source in SOURCES.items() if not fnmatchcase(path.name, "test_*.py")}
    with_tests = {path for path, source in others.items() if "def test_" in source and defines_test(source)}
    assert with_tests == collected_otherwise


def test_only_test_files_set_the_marker_quick():
    """`make test` imports only the test files that name it."""
    marked = [path for path, source in SOURCES.items() if "mark.quick" in source]
    assert [path for path in marked if not fnmatchcase(path.name, "test_*.py")] == []


def packages_of(paths):
    """Return the first two folders of each path. The folders of `e2e` are not packages of `core`, and count as one."""
    folders = (path.relative_to(TESTS).parent.parts for path in paths)
    return {"e2e" if parts[:1] == ("e2e",) else "/".join(parts[:2]) for parts in folders}


def test_every_package_has_a_quick_test():
    files = [path for path in SOURCES if fnmatchcase(path.name, "test_*.py")]
    quick = [path for path in files if "mark.quick" in SOURCES[path]]
    assert packages_of(files) - packages_of(quick) == {"lint"}  # its tests need Node.js


def test_a_sweep_gives_its_other_cases_to_the_soak():
    marks = {case.values: [mark.name for mark in case.marks] for case in cases(1, 3)}
    assert marks == {(0,): [], (1,): ["soak"], (2,): ["soak"]}


@pytest.mark.parametrize("checked", [[], ["a", "renamed"]])
def test_a_sweep_cannot_lose_its_checked_cases(checked):
    with pytest.raises(AssertionError):
        sweep(["a", "b"], checked)


def test_no_marker_takes_the_checked_cases_of_a_sweep():
    def has_both(function):
        decorators = "\n".join(map(ast.unparse, function.decorator_list))
        return "pytest.mark.soak" in decorators.splitlines() and re.search(r"\b(sweep|cases|in_soak)\(", decorators)

    sources = [source for source in SOURCES.values() if "tests.support.soak" in source and "mark.soak" in source]
    functions = (node for source in sources for node in ast.parse(source).body if isinstance(node, ast.FunctionDef))
    assert [function.name for function in functions if has_both(function)] == []


def test_no_test_can_be_skipped():
    skipping = re.compile(r"\b(pytest|mark|unittest)\.(skip|xfail|importorskip)")
    assert [path for path, source in SOURCES.items() if skipping.search(source)] == []


def test_no_test_needs_the_unittest_plugin():
    assert [path for path, source in SOURCES.items() if re.search(r"Test[C]ase\b", source)] == []


@pytest.mark.parametrize("failing", ["lint", "test", "test-tools", "test-rest", "nothing"])
def test_ci_runs_each_part_of_check_and_fails_if_one_does(tmp_path, failing):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (check,) = re.findall(r"^check:.*\n(?:\t.*\n)+", (ROOT / "Makefile").read_text(), re.MULTILINE)
    targets = ["setup", "lint", "test", "test-tools", "test-rest"]
    (tmp_path / "Makefile").write_text(f"{check}{' '.join(targets)}:\n\t@echo ran $@; [ $@ != {failing} ]\n")
    environment = {"PATH": os.pathsep.join([os.environ["PATH"], os.defpath])}
    done = subprocess.run(["bash", ".ci/run"], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert sorted(re.findall(r"ran (\S+)", done.stdout)) == sorted(targets)
    assert (done.returncode == 0) == (failing == "nothing")


def test_the_path_of_make_test_has_no_system_tool(pytestconfig):
    path = search_path.base_path(pytestconfig)
    programs = [program for tool in TOOLS.values() for program in tool.programs]
    assert [program for program in (*programs, "git") if shutil.which(program, path=path)] == []
    assert shutil.which("bash", path=path)
