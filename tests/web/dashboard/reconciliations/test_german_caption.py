"""The caption of a step has room for its German, which is longer than its English."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.reconciliations import opened, record
from tests.support.web.dashboard.scenes.sheet import REDRAWN

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]


def test_the_sentence_about_the_next_step_is_not_cut_off():
    stepped = record(3, language="de")
    with chromium(full_frame_rate=True, level="") as browser, opened(browser, stepped) as (page, feed):
        note, title = page.locator("#reconciliation .position"), ""
        for batch in stepped.batches:
            feed.send(batch)
            expect(note).to_have_attribute("title", re.compile("."))
            expect(note).not_to_have_attribute("title", title)
            title = note.get_attribute("title")
            page.evaluate(REDRAWN)
            assert note.evaluate("(note) => note.scrollWidth <= note.clientWidth"), title
