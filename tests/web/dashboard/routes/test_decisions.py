"""The guards decide what `decisions.txt` records, so every change to a permission shows in a diff."""

from pathlib import Path

import pytest

from tests.support.teaching.classroom.people import allow_embedding
from tests.support.web.dashboard.routes.decisions import LEGEND, Site, decision_table, limits_and_help

pytestmark = pytest.mark.django_db

RECORD = Path(__file__).with_name("decisions.txt")


def test_every_decision_is_as_recorded(settings, pytestconfig):
    allow_embedding(settings)
    site = Site()
    table = LEGEND + decision_table(site) + limits_and_help(site)
    if pytestconfig.getoption("--rewrite"):
        RECORD.write_text(table)
    assert table.splitlines() == RECORD.read_text().splitlines()
