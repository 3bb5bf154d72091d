"""The results of a long run, stored as they arrive, so that the run can resume after an interruption."""

import json
from collections import Counter, defaultdict
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from tests.support.soak import IS_SOAK


class Ledger:
    """A file with one JSON object on each line. A later result replaces an earlier one with the same name."""

    def __init__(self, path: str | Path) -> None:
        self.path = Path(path)

    def add(self, name: str, *, passed: bool, **details: Any) -> None:
        self.path.parent.mkdir(parents=True, exist_ok=True)
        with self.path.open("a") as file:
            file.write("\n" + json.dumps({"name": name, "passed": passed, **details}))

    def results(self) -> dict[str, dict[str, Any]]:
        results = {}
        lines = self.path.read_text().splitlines() if self.path.exists() else []
        for line in lines:
            with suppress(json.JSONDecodeError):  # a kill cut the line short
                result = json.loads(line)
                results[result["name"]] = result
        return results

    def passed(self) -> dict[str, dict[str, Any]]:
        return {name: result for name, result in self.results().items() if result["passed"]}

    def costs(self) -> dict[str, Counter[str]]:
        """Return the cost of each file's tests, by kind."""
        costs: dict[str, Counter[str]] = defaultdict(Counter)
        for name, result in self.results().items():
            costs[result["kind"]][name.partition("::")[0]] += result["cost"]
        return costs


def unit_of(item: pytest.Item) -> str:
    """Return what is repeated as a whole. A file's tests may share state, but a file of the soak can take hours."""
    return item.nodeid if IS_SOAK else item.nodeid.partition("::")[0]


def unfinished(items: list[pytest.Item], passed: set[str]) -> list[pytest.Item]:
    units = {unit_of(item) for item in items if item.nodeid not in passed}
    return [item for item in items if unit_of(item) in units]


def passed_earlier(config: pytest.Config) -> set[str]:
    """Return the tests that had passed when this run began. All workers must agree, even one that starts later."""
    if hasattr(config, "workerinput"):
        return set(config.workerinput.get("passed", ()))
    return set(Ledger(config.option.ledger).passed()) if config.option.ledger else set()


class Writer:
    """A pytest plugin for the main process that adds each finished test to a ledger."""

    def __init__(self, ledger: Ledger) -> None:
        self.ledger = ledger
        self.passed = list(ledger.passed())
        self.reports: dict[str, list[pytest.TestReport]] = defaultdict(list)

    def pytest_configure_node(self, node: Any) -> None:
        node.workerinput["passed"] = self.passed

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        reports = self.reports[report.nodeid]
        reports.append(report)
        if report.when == "teardown" or report.failed:  # a crashed worker reports no teardown
            passed = all(each.passed for each in reports) and any(each.when == "call" for each in reports)
            kind = dict(reports[0].user_properties).get("kind", "python")
            cost = sum(dict(each.user_properties).get("cost", 0) for each in reports)
            self.ledger.add(report.nodeid, passed=passed, kind=kind, cost=round(cost, 3))

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and self.passed:
            session.exitstatus = pytest.ExitCode.OK
