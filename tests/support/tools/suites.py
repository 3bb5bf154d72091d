"""A pytest plugin that puts each test into one suite: `make test`, `make test-long` or `make test-system`.

The markers `system` and `consistency` decide first, and then the recorded cost of a test's file.
"""

import os
import re
from argparse import ArgumentTypeError
from fnmatch import fnmatchcase
from pathlib import Path

import pytest

from tests.support.soak import IS_SOAK
from tests.support.tools import costs, durations, ledger, selection, workers
from tests.support.translations import CHECKS_TRANSLATIONS

SYSTEM_FIXTURES = {"browser", "real_kubectl"}
"""A test that uses one of these fixtures is a system test without a marker of its own."""

SYSTEM_TEST = re.compile(r"mark\.system|real_kubectl|playwright|def test_\w+\([^)]*(browser|page)\b")
"""Finds a system test that a file has gained since its duration was recorded."""

RECORDED = durations.read()
LONG_FILES = {*RECORDED["python"], *RECORDED["system"]} - durations.files_of_make_test(RECORDED["python"])
"""A new file has no duration yet, and is part of `make test`."""

NOT_RUN = """Not run: the longer tests (`make test-long`), and those that need a browser, kubectl or another program
(`make test-system`, which installs them)."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--suite", choices=["quick", "long", "system"], help="run the tests of one make target")
    parser.addoption("--shard", type=parse_shard, default=(1, 1), help="run one part of the files, such as 1/3")
    parser.addoption("--record-durations", action="store_true", help="store what each file costs")
    parser.addoption("--selected", action="store_true", help="omit the files that CI leaves out at this commit")
    parser.addoption("--ledger", help="store results in this file, and omit what has passed according to it")


def parse_shard(text: str) -> tuple[int, int]:
    match = re.fullmatch(r"(\d+)/(\d{1,3})", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise ArgumentTypeError(f"expected a part and the number of parts, such as 1/3, not {text!r}")
    return int(match[1]), int(match[2])


@pytest.hookimpl(tryfirst=True, optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int:
    """Resolve `-n auto`. The quick tests and the soak rarely wait, so a spare worker would only slow them down."""
    rarely_waits = config.option.suite == "quick" or IS_SOAK
    return workers.worker_count(spare=0 if rarely_waits else 1)


def pytest_configure(config: pytest.Config) -> None:
    if config.option.record_durations or config.option.ledger:
        config.pluginmanager.register(costs.Meter())
    if hasattr(config, "workerinput"):
        return
    if config.option.record_durations:
        config.pluginmanager.register(durations.Recorder())
    if config.option.ledger:
        config.pluginmanager.register(ledger.Writer(ledger.Ledger(config.option.ledger)))


def is_system(item: pytest.Item) -> bool:
    return item.get_closest_marker("system") is not None


def file_of(item: pytest.Item) -> str:
    return item.nodeid.partition("::")[0]


def samples_in(file: str) -> list[str]:
    samples = (sample.split("::") for sample in durations.SAMPLES)
    return [name for pattern, name in samples if fnmatchcase(file, pattern)]


def suite_of(item: pytest.Item) -> str:
    if is_system(item):
        return "system"
    if item.get_closest_marker("consistency"):
        return "quick"
    is_long = file_of(item) in LONG_FILES and item.name not in samples_in(file_of(item))
    return "long" if is_long else "quick"


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import the files of another suite. `test_suites.py` checks that this omits no test."""
    file = os.path.relpath(collection_path, config.rootpath)
    is_cheap = config.option.suite == "long" and RECORDED["python"].get(file, 0) <= selection.CHEAP_SECONDS
    if config.option.selected and file in selection.left_out() and not is_cheap:
        return True
    if config.option.suite is None or not collection_path.match("test_*.py"):
        return None
    if config.option.suite == "system":
        has_none_recorded = file in RECORDED["python"] and file not in RECORDED["system"]
        return (has_none_recorded and not SYSTEM_TEST.search(collection_path.read_text())) or None
    if config.option.suite == "quick":
        is_long = file in LONG_FILES and not samples_in(file)
        return (is_long and "mark.consistency" not in collection_path.read_text()) or None
    return file not in LONG_FILES or None


def pytest_itemcollected(item: pytest.Item) -> None:
    if SYSTEM_FIXTURES.intersection(getattr(item, "fixturenames", ())):
        item.add_marker(pytest.mark.system)
    item.user_properties.append(("kind", "system" if is_system(item) else "python"))


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Select the suite and the shard. The longest files come first, so that no worker ends alone with one."""
    suite = config.option.suite
    seconds = RECORDED["system" if suite == "system" else "python"]
    number, count = config.option.shard
    selected = [item for item in items if suite in (None, suite_of(item))]
    if suite and not CHECKS_TRANSLATIONS:
        selected = [item for item in selected if not item.get_closest_marker("translation")]
    shard = durations.shards(set(map(file_of, selected)), seconds, count)[number - 1]
    selected = [item for item in selected if file_of(item) in shard]
    selected = ledger.unfinished(selected, ledger.passed_earlier(config))
    config.hook.pytest_deselected(items=list(set(items) - set(selected)))
    items[:] = sorted(selected, key=lambda item: (-seconds.get(file_of(item), float("inf")), item.path))


def pytest_unconfigure(config: pytest.Config) -> None:
    if config.option.suite == "quick" and not config.option.ledger and not hasattr(config, "workerinput"):
        print(NOT_RUN)
