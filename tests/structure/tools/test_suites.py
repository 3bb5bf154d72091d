"""The three test targets run every test between them, and `make check` runs all three."""

import ast
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from argparse import ArgumentTypeError
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

from tests.support.machine import ROOT
from tests.support.system.postgres import ONLY_ON_POSTGRESQL
from tests.support.tools import durations, search_path, selection, suites
from tests.support.tools.table import TOOLS

SOURCES = [path for path in sorted((ROOT / "tests").rglob("*.py")) if "node_modules" not in path.parts]
REPLAY = "tests/e2e/system/replay.py"  # collected only where its recordings are


def options_of(target):
    """Return the options that a make target gives pytest."""
    recipe = subprocess.check_output(["make", "--dry-run", target], cwd=ROOT, text=True)
    (options,) = re.findall(r" -m pytest (.*)", recipe)
    return shlex.split(options)


def collect(options, *, checks_translations=True):
    command = [sys.executable, "-m", "pytest", *options, "--collect-only", "--verbosity=-1", "-n0"]
    environment = os.environ | {"CHECK_TRANSLATIONS": str(int(checks_translations))}
    return subprocess.check_output(command, cwd=ROOT, env=environment, text=True)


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
        outputs = list(pool.map(collect, [options_of("test"), options_of("test-long"), options_of("test-system"), []]))
    quick, long, system, everything = map(ids_in, outputs)
    assert sorted([*quick, *long, *system]) == sorted(everything)

    selected = ids_in(collect([*options_of("test-system"), "--selected"]))
    assert selected == {test for test in system if test.partition("::")[0] not in selection.left_out()} != system

    nested = ids_in(collect([ONLY_ON_POSTGRESQL]))  # test_postgres.py runs these in a pytest of their own
    names = (test.partition("[")[0].split("::") for test in everything | nested)
    collected = {(parts[0], parts[-1]) for parts in names}
    assert {test for test in defined_tests() if test[0] != REPLAY} - collected == set()

    assert outputs[0].endswith(f"{suites.NOT_RUN}\n")
    assert {sample.partition("::")[2] for sample in durations.SAMPLES} <= {test.partition("::")[2] for test in quick}
    assert packages_of(everything) - packages_of(quick) == {"lint", "e2e/tutorials"}


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.parametrize("checks_translations", [False, True])
def test_markers_decide_before_costs(checks_translations):
    files = ["tests/e2e/histories/test_histories.py", "tests/lib/language/test_catalogues.py"]
    assert set(files) <= suites.LONG_FILES
    long = collect(["--suite=long", *files], checks_translations=checks_translations)
    assert "::test_a_message_has_one_plural_or_none" in long
    assert "::test_histories_draw_every_verb" not in long
    assert ("::test_every_message_is_translated" in long) == checks_translations


def test_make_test_imports_a_costly_file_only_for_a_consistency_test():
    config = SimpleNamespace(rootpath=ROOT, option=SimpleNamespace(suite="quick", selected=False))
    assert not suites.pytest_ignore_collect(ROOT / "tests/e2e/histories/test_histories.py", config)
    assert suites.pytest_ignore_collect(ROOT / "tests/structure/test_copies.py", config)


def test_no_record_takes_a_kept_file_out_of_make_test():
    costs = dict.fromkeys(durations.KEPT_FILES, 20) | {"tests/new/test_cheap.py": 0.1}
    assert durations.files_of_make_test(costs) == costs.keys()


@pytest.mark.consistency
def test_every_kept_file_exists():
    assert [file for file in durations.KEPT_FILES if not (ROOT / file).exists()] == [], "update quick.txt"


def packages_of(tests):
    return {"/".join(test.partition("::")[0].split("/")[1:-1][:2]) for test in tests}


def test_quick_files_are_the_cheapest_and_one_of_each_folder():
    seconds = {"a/cheap": 1, "a/medium": 2, "a/costly": 3, "b/costly": 7, "b/worse": 8, "c/worst": 100}
    assert durations.quick_files(seconds, budget=11) == {"a/cheap", "a/medium", "b/costly"}
    assert durations.quick_files(seconds, budget=0) == {"a/cheap", "b/costly"}


def test_most_files_have_a_recorded_duration():
    files = {str(path.relative_to(ROOT)) for path in SOURCES if path.name.startswith("test_")}
    unrecorded = durations.unrecorded_files()
    assert len(unrecorded) < len(files) / 10, "`make test` grows with each new file. Run `make check`."


def test_shards_have_each_file_once_and_similar_durations():
    assert durations.shards("abcd", {"a": 5, "b": 3, "c": 1.5}, 2) == [{"a"}, {"b", "c", "d"}]


@pytest.mark.parametrize("text", ["0/3", "4/3", "1", "a/b"])
def test_a_shard_that_does_not_exist_is_refused(text):
    with pytest.raises(ArgumentTypeError):
        suites.parse_shard(text)


def test_recording_replaces_only_the_files_that_ran(tmp_path, monkeypatch):
    monkeypatch.setattr(durations, "RECORD", tmp_path / "durations.json")
    durations.RECORD.write_text(json.dumps({"python": {REPLAY: 9, "tests/gone.py": 1}, "system": {REPLAY: 5}}))
    recorder = durations.Recorder()
    report = SimpleNamespace(nodeid=f"{REPLAY}::test", user_properties=[("kind", "python"), ("cost", 1.5)])
    recorder.pytest_runtest_logreport(report)
    recorder.pytest_runtest_logreport(report)
    recorder.pytest_sessionfinish()
    assert durations.read() == {"python": {REPLAY: 3}, "system": {REPLAY: 5}}


def test_a_faster_machine_records_only_real_changes():
    recorded = {str(number): 10.0 for number in range(40)}
    measured = dict.fromkeys(recorded, 5.0) | {"0": 5.5, "1": 20.0, "new": 1.0}
    assert durations.updated(recorded, measured) == recorded | {"1": 40.0, "new": 2.0}


def test_no_test_can_be_skipped():
    skipping = re.compile(r"\b(pytest|mark|unittest)\.(skip|xfail|importorskip)")
    assert [path for path in SOURCES if skipping.search(path.read_text())] == []


def test_no_test_needs_the_unittest_plugin():
    assert [path for path in SOURCES if re.search(r"Test[C]ase\b", path.read_text())] == []


def test_check_runs_all_targets():
    recipe = subprocess.check_output(["make", "--dry-run", "check"], cwd=ROOT, text=True)
    assert " check lint test test-long test-system\n" in recipe


def test_only_check_requires_translations():
    (line,) = (line for line in (ROOT / "Makefile").read_text().splitlines() if "CHECK_TRANSLATIONS=1" in line)
    assert "$(RESUMABLE) check " in line


@pytest.mark.parametrize("failing", ["lint", "test", "test-selected", "nothing"])
def test_ci_runs_each_target_and_fails_if_one_does(tmp_path, failing):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    targets = ["setup", "lint", "test-tools", "test", "test-selected"]
    (tmp_path / "Makefile").write_text(f"{' '.join(targets)}:\n\t@echo ran $@; [ $@ != {failing} ]\n")
    environment = {"PATH": os.pathsep.join([os.environ["PATH"], os.defpath])}
    done = subprocess.run(["bash", ".ci/run"], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert sorted(re.findall(r"ran (\S+)", done.stdout)) == sorted(targets)
    assert (done.returncode == 0) == (failing == "nothing")


def test_the_path_of_make_test_has_no_system_tool(pytestconfig):
    path = search_path.base_path(pytestconfig)
    programs = [program for tool in TOOLS.values() for program in tool.programs]
    assert [program for program in (*programs, "git") if shutil.which(program, path=path)] == []
    assert shutil.which("bash", path=path)
