"""The examples on the home page."""

import pytest

from core.simulator.engine.creation.clusters import create
from core.web.dashboard.gallery import BLANK, STARTS, WELCOME, UnknownStart, all_starts, free_name, start_named
from tests.support.machine import ROOT

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

FOLDER = ROOT / "core/web/dashboard/gallery/starts"


def test_no_file_is_forgotten_and_each_start_has_three_things_to_try() -> None:
    assert {path.stem for path in FOLDER.glob("*.yaml")} == {*STARTS, BLANK, WELCOME}
    assert all(start.title and start.about and len(start.tries) == 3 for start in [*all_starts(), start_named(BLANK)])


def test_the_start_of_the_sites_main_button_has_one_thing_to_try() -> None:
    assert len(start_named(WELCOME).tries) == 1


def test_unknown_start_names_those_there_are() -> None:
    with pytest.raises(UnknownStart, match="choose from: guestbook, shop, election"):
        start_named("../settings")


def test_name_is_the_first_that_is_free() -> None:
    assert free_name("lab") == "lab"
    create("lab", members=1, workers=0)
    create("lab-2", members=1, workers=0)
    assert free_name("lab") == "lab-3"
