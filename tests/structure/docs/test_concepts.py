"""docs/reference/concepts.md: each concept has a panel that opens, a fault that can be injected, a test and a lab.

`test_docs.py` checks that the tests and the labels that it names exist, and `test_coverage.py` checks its lab steps.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

import pytest
from django.core.management import load_command_class
from django.db import transaction

from core.simulator.engine.lifecycle import servers
from core.simulator.faults import act
from core.web.dashboard.inspect.registry import PANELS
from tests.support.machine import ROOT
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.world import World
from tools.docs.concept_steps import concept_steps

pytestmark = pytest.mark.quick

DOCS = ROOT / "docs"
NUMBERS = [*range(1, 63), "62b", *range(63, 84)]
OTHER_COMMANDS = ("kubectl ", "./manage.py ")


class Row(NamedTuple):
    """One row of a table."""

    number: str
    concept: str
    seen: str
    broken: str
    tests: str
    taught: str


def rows() -> Iterator[Row]:
    for line in (DOCS / "reference/concepts.md").read_text().splitlines():
        if re.match(r"\| \d", line):
            yield Row(*(cell.strip() for cell in re.split(r" \| | <!-- ", line.strip("|"))))


ROWS = list(rows())


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch) -> World:
    """The demo cluster with the example objects."""
    monkeypatch.setattr(servers, "_servers", {})
    world = working_world()
    world.apply(DOCS / "examples" / "concepts.yaml")
    world.run(30)
    return world


def test_every_concept_has_its_row_and_no_cell_is_empty() -> None:
    assert [row.number for row in ROWS] == [str(number) for number in NUMBERS]
    assert [row.number for row in ROWS if not all(row)] == []


def test_every_concept_names_a_test_an_address_and_a_command() -> None:
    wanted = {"tests": r"`tests/\S+`", "seen": r"`#\S+`", "broken": r"`[^`]+`"}
    lacking = [
        (row.number, cell) for row in ROWS for cell, what in wanted.items() if not re.search(what, getattr(row, cell))
    ]
    assert lacking == []


@pytest.mark.django_db(transaction=True)
def test_every_address_opens_a_panel(world: World) -> None:
    moment = moment_of(world)
    for address in re.findall(r"`#([^`]+)`", " ".join(row.seen for row in ROWS)):
        kind, _, subject = address.partition("/")
        assert PANELS[kind](moment, subject).title


@pytest.mark.django_db(transaction=True)
def test_every_fault_can_be_done_as_it_is_written(world: World) -> None:
    parser = load_command_class("core", "fault").create_parser("manage.py", "fault")
    for row in ROWS:
        with transaction.atomic():  # each row starts with a healthy cluster
            for line in re.findall(r"`([^`]+)`", row.broken):
                if not line.startswith(OTHER_COMMANDS):
                    asked = parser.parse_args(["demo", *line.split()])
                    act(world.cluster, asked.verb, asked.target, *asked.peer, now=world.clock.now)
            transaction.set_rollback(True)


def test_every_concept_has_an_entry_for_its_steps():
    assert list(concept_steps()) == [row.number for row in ROWS]
