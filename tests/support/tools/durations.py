"""The recorded cost of each test file, in CPU seconds of a 2.0 GHz core, and the suites that follow from it."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from pathlib import Path
from statistics import median

import pytest

RECORD = Path(__file__).with_name("durations.json")
ROOT = RECORD.parents[3]

KEPT_FILES = frozenset(RECORD.with_name("quick.txt").read_text().split())
"""These files stay in `make test`, whatever the record says."""

QUICK_SECONDS = 150
"""The total of the files that `make test` gets for their low cost."""

FOLDER_SECONDS = 8
"""The most that `make test` spends to have a file of a folder. A package without such a file needs a sample."""

SAMPLES = (
    "tests/e2e/system/test_python_client.py::test_the_client_and_the_feed_see_the_same_rollout",
    "tests/teaching/labs/test_catalogue.py::test_script[basics-pods-recover-immutable]",
    "tests/teaching/drills/test_proofs_*.py::test_drill_is_proven[37-service-unreachable-0]",
    "tests/teaching/drills/test_proofs_*.py::test_drill_is_proven[100-publish-a-web-server-0]",
    "tests/teaching/game_days/test_proofs.py::test_game_day_is_proven_and_no_scale_command_wins_it[3-bad-rollout-0]",
    "tests/e2e/scenarios/test_scenarios.py::test_scenario[killed-leader]",
    "tests/e2e/readers/test_readers.py::test_every_reader_works[file-6d0b96d3-why-three-run]",
    "tests/e2e/gaps/test_outages.py::test_undone_work_is_listed_and_explained_until_the_part_is_back"
    "[managed-kill-kubelet-jobs-delete-pod-25s]",
)
"""What `make test` runs at any cost: a real instance, each kind of exercise, a scenario, the readers and a gap."""

NOISE = 0.2
"""A cost that changes by less than this share keeps its record, so that the suites stay the same."""

CALIBRATION_FILES = 30
"""With this many files, their median change shows the speed of the machine."""

Durations = Mapping[str, float]


def read() -> dict[str, dict[str, float]]:
    """Return the seconds of each file: under `system` those of its system tests, and under `python` of the others."""
    return json.loads(RECORD.read_text())


def unrecorded_files() -> set[str]:
    paths = (path for path in (ROOT / "tests").rglob("test_*.py") if "node_modules" not in path.parts)
    return {path.relative_to(ROOT).as_posix() for path in paths}.difference(*read().values())


def updated(recorded: Durations, measured: Durations) -> dict[str, float]:
    """Return the record with new measurements. These are scaled, so that a faster machine does not enlarge the suites."""
    ratios = [cost / recorded[file] for file, cost in measured.items() if recorded.get(file, 0) >= 2]
    slowdown = median(ratios) if len(ratios) >= CALIBRATION_FILES else 1
    result = dict(recorded)
    for file, cost in measured.items():
        scaled = cost / slowdown
        if file not in recorded or abs(scaled - recorded[file]) > NOISE * max(1, recorded[file]):
            result[file] = round(scaled, 1)
    return result


def store(measured: Mapping[str, Durations]) -> None:
    """Record the costs of the files that ran, by kind, and forget deleted files."""
    record = read()
    for kind, recorded in record.items():
        costs = updated(recorded, measured.get(kind, {}))
        record[kind] = {file: cost for file, cost in costs.items() if (ROOT / file).exists()}
    RECORD.write_text(json.dumps(record, indent=1, sort_keys=True) + "\n")


def quick_files(durations: Durations, budget: float = QUICK_SECONDS) -> set[str]:
    """Return the cheapest file of each folder unless it is costly, and then the cheapest other files that fit the budget."""
    by_cost = sorted(durations, key=lambda file: (durations[file], file))
    cheapest_of_folder = {Path(file).parent: file for file in reversed(by_cost)}
    chosen = {file for file in cheapest_of_folder.values() if durations[file] <= FOLDER_SECONDS}
    total = sum(durations[file] for file in sorted(chosen))
    for file in by_cost:
        if file not in chosen and round(total + durations[file], 1) <= budget:
            chosen.add(file)
            total += durations[file]
    return chosen


def files_of_make_test(durations: Durations) -> set[str]:
    """Return the files that `make test` runs as a whole. A new record can add to them, but displaces no kept file."""
    return quick_files(durations) | KEPT_FILES


def shards(files: Iterable[str], durations: Durations, count: int) -> list[set[str]]:
    """Divide files into `count` sets of about the same duration."""
    parts: list[set[str]] = [set() for _ in range(count)]
    totals = [0.0] * count
    for file in sorted(files, key=lambda file: (-durations.get(file, 1), file)):
        shortest = totals.index(min(totals))
        parts[shortest].add(file)
        totals[shortest] += durations.get(file, 1)
    return parts


class Recorder:
    """A pytest plugin that records the costs of the files that ran."""

    def __init__(self) -> None:
        self.seconds: dict[str, Counter[str]] = defaultdict(Counter)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        properties = dict(report.user_properties)
        self.seconds[properties["kind"]][report.nodeid.partition("::")[0]] += properties["cost"]

    def pytest_sessionfinish(self) -> None:
        store(self.seconds)
