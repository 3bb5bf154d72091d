"""Links to a cluster, which the simulator writes and opens under Pyodide."""

import pytest
from playwright.sync_api import expect

from core.teaching.links.fragments import cluster_fragment
from tests.support.browser.tab import START_MS, Tab, host, tab
from tests.support.site.play import play_folder
from tests.support.web.dashboard.fixtures import browser
from tests.support.web.dashboard.menus import from_menu

__all__ = ["browser", "host", "play_folder", "tab"]
pytestmark = [pytest.mark.system, pytest.mark.soak]

COPY = "Copy a link to this cluster"
LIVE = 'body[data-link="live"]'


def test_a_copied_link_gives_the_same_incidents_in_a_new_profile(tab, browser):
    tab.page.goto("#start=welcome&view=components")
    tab.frame.locator(LIVE).wait_for()
    tab.run("kubectl rollout status deployment/web", "successfully rolled out")
    tab.frame.get_by_label("Kill node/worker-2").click()
    tab.run("kubectl create namespace shop; kubectl -n shop create secret generic db --from-literal=key=hunter-2000")
    tab.run("kubectl -n shop create deployment api --image=nginx:lates --replicas=3", "api created")
    incidents = ("worker-2", "Deployment shop/api")
    for text in incidents:
        expect(tab.frame.locator("#incident-list")).to_contain_text(text, timeout=START_MS)
    from_menu(tab.frame, COPY).click()
    link = tab.frame.locator("#link-address").input_value()
    tab.page.close()

    with browser.new_context() as context:
        context.set_default_timeout(START_MS)
        other = Tab(context)
        other.page.goto(link)
        expect(other.page.locator("pre")).to_contain_text("kill node/worker-2")
        other.press("Create the cluster")
        for text in incidents:
            expect(other.frame.locator("#incident-list")).to_contain_text(text, timeout=START_MS)
        other.run("kubectl -n shop get secret db -o jsonpath={.data.key} | base64 -d; echo", "secret-1")


def test_each_refused_link_shows_its_own_reason(tab):
    for resource in ("pdos", "ndoes"):
        text = f"script: |\n  > kubectl get {resource}\n"
        tab.page.goto(f"#{cluster_fragment(text)}")
        tab.press("Create the cluster")
        expect(tab.frame.locator("#link-problem")).to_contain_text(resource, timeout=START_MS)
        expect(tab.frame.locator("textarea")).to_have_value(text)


def test_an_address_that_works_only_here_points_to_the_link_until_you_close_the_hint(tab):
    tab.page.goto("#/")
    tab.frame.get_by_label("Name", exact=True).fill("mine")
    tab.frame.get_by_role("button", name="Create", exact=True).click()
    tab.expect_message("works only in this browser")
    expect(tab.page.get_by_role("button", name="Export all work")).to_be_hidden()
    tab.frame.locator(LIVE).wait_for()
    tab.press(COPY)
    assert "#cluster=1." in tab.frame.locator("#link-address").input_value()
    tab.page.keyboard.press("Escape")

    tab.press("Do not show again")
    tab.frame.locator("a.brand").click()
    tab.expect_message("Your work is stored only in this browser")
    expect(tab.page.get_by_role("button", name=COPY)).to_be_hidden()
    tab.frame.get_by_role("link", name="Open the dashboard").click()
    tab.frame.locator("body.stage").wait_for()
    expect(tab.page.locator("#bar")).to_be_hidden()
