"""The wall clock has one source, and no test depends on the speed of the machine."""

import ast
import re

import pytest

from tests.support.machine import ROOT

READS_THE_DATE = re.compile(r"\btime\.time(_ns)?\b|from time import .*\btime\b|\b(datetime|timezone)\.(utc)?now\(")
PATCHES_TIME = re.compile(
    r"""(setattr|patch\.object)\(\s*(\w+\.)*time,|(setattr|patch)\(\s*"(\w+\.)*time\.\w+"|WallClock, "wall\""""
)
MEASURES = re.compile(r"\b(time\.(monotonic|perf_counter|process_time|thread_time)(_ns)?|elapsed\.total_seconds)\(")

MACHINE_CLOCK = {
    "core/simulator/engine/clock.py": "the source",
    "core/lib/instance/sockets.py": "compares with the times of the host's files",
    "core/simulator/jobs/launcher.py": "compares with the times of the source files",
    "core/kubernetes/apiserver/http/certificates.py": "real TLS clients check these certificates",
    "core/web/common/access/sessions.py": "Django sets the expiry",
    "core/simulator/engine/history/clusterfile/reading.py": "stands in for Django's auto_now_add",
    "core/hosting/backup/archive.py": "dates a file on the host",
    "core/hosting/backup/operations.py": "names a folder on the host",
}


def sources(*folders):
    paths = (path for folder in folders for path in (ROOT / folder).rglob("*.py"))
    paths = (path for path in paths if not {"node_modules", "migrations"} & set(path.parts) and str(path) != __file__)
    return {str(path.relative_to(ROOT)): path.read_text() for path in paths}


def measures_time(source):
    """Whether a test function subtracts two readings of a clock, or asserts on one. A deadline for waiting does neither."""
    if not MEASURES.search(source):
        return False
    for node in ast.walk(ast.parse(source)):
        is_difference = isinstance(node, ast.BinOp) and isinstance(node.op, ast.Sub)
        if (is_difference or isinstance(node, ast.Assert)) and MEASURES.search(ast.unparse(node)):
            return True
    return False


def test_the_simulator_reads_the_date_in_one_place():
    readers = {name for name, text in sources("core", "cluster_viz").items() if READS_THE_DATE.search(text)}
    assert readers == set(MACHINE_CLOCK)


def test_no_test_patches_the_time_of_all_threads():
    assert [name for name, text in sources("tests").items() if PATCHES_TIME.search(text)] == []


def test_no_test_measures_time():
    assert [name for name, text in sources("tests").items() if "/test_" in name and measures_time(text)] == []


@pytest.mark.parametrize(
    "line", ['setattr(time, "time", f)', 'patch("time.sleep")', 'patch.object(tasks.time, "time")']
)
def test_a_patch_is_found(line):
    assert PATCHES_TIME.search(line)


@pytest.mark.parametrize("line", ["took = time.monotonic() - began", "assert response.elapsed.total_seconds() < 1"])
def test_a_measurement_is_found(line):
    assert measures_time(line)
