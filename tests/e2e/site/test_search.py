"""The site's manual can be searched without a server."""

import tomllib

import pytest

from tests.support.chromium import chromium
from tests.support.machine import ROOT
from tests.support.soak import in_soak
from tools.site.folder import replace_site
from tools.site.pages import manual_files

pytestmark = pytest.mark.system

QUESTIONS = tomllib.loads((ROOT / "tests/web/dashboard/manual/questions.toml").read_text())
FIRST_THREE = "(query) => search(query).slice(0, 3).flatMap(({ page, anchor }) => [page, `${page}#${anchor}`])"


@pytest.fixture(scope="module")
def page(tmp_path_factory):
    folder = tmp_path_factory.mktemp("search") / "site"
    replace_site(folder, manual_files())
    with chromium(level="") as browser, browser.new_page() as opened:
        opened.goto((folder / "manual/reference/cli/index.html").as_uri())
        yield opened


def submit(page, query):
    page.get_by_role("searchbox").fill(query)
    with page.expect_navigation():
        page.keyboard.press("Enter")


@pytest.mark.parametrize(("table", "share"), [("required", 1), in_soak("tuning", 0.8), in_soak("held_out", 0.7)])
def test_an_answer_is_among_the_first_three_results(page, table, share):
    submit(page, table)
    questions = QUESTIONS[table]
    missed = [each for each in questions if set(page.evaluate(FIRST_THREE, each)).isdisjoint(questions[each].split())]
    print(f"{table}: missed {len(missed)} of {len(questions)}")
    assert len(questions) - len(missed) >= share * len(questions), missed


def test_a_result_leads_to_its_section(page):
    submit(page, "uninstalling")
    assert page.locator("#no-results").is_hidden()
    page.locator(".manual-results a").first.click()
    assert page.locator("h2:target").inner_text() == "Uninstall"


@pytest.mark.parametrize("query", [in_soak(".*"), '"><xyzzy>', in_soak("集群 🙂")])
def test_a_query_without_results_says_so_and_stays_text(page, query):
    submit(page, query)
    assert page.locator("#no-results").is_visible()
    assert page.get_by_role("searchbox").input_value() == query
    assert page.locator("xyzzy, .manual-results li").count() == 0
