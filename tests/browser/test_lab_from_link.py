"""A visitor finishes the first lab with only a static host, which is stock nginx."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.solutions import play, solution_of
from tests.support.browser.stock_nginx import stock_nginx
from tests.support.browser.tab import LAB, tab
from tests.support.site.play import play_folder
from tests.support.web.dashboard.fixtures import browser

__all__ = ["browser", "play_folder", "tab"]
pytestmark = pytest.mark.system


@pytest.fixture
def host(play_folder):
    with stock_nginx(play_folder) as started:
        yield started
        assert not started.missing


def test_a_lab_continues_after_a_reload_that_downloads_nothing_again(tab, host):
    script = solution_of("basics-pods")
    middle = next(index for index, exchange in enumerate(script) if exchange.expected == ["Read the logs"]) + 1
    tab.page.goto(LAB)
    tab.expect_step("From Docker to Kubernetes")
    play(tab, script[:middle])
    tab.write_note()
    downloaded = host.sent

    tab.page.reload()
    tab.expect_step("Read the logs")
    tab.expect_note()
    assert host.sent == downloaded

    play(tab, script[middle:-1])
    expect(tab.frame.locator("#course-continue")).to_be_visible()
