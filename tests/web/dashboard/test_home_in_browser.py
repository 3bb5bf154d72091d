"""The home page's live cluster and the manual, by keyboard."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.machine import Machine, eventually

pytestmark = pytest.mark.system


def test_one_key_breaks_the_cluster_on_the_first_screen(machine: Machine, blank_page: Page) -> None:
    page = blank_page
    page.set_viewport_size({"width": 1280, "height": 800})
    page.goto(f"http://127.0.0.1:{machine.port}/")
    frame = page.frame_locator("#live iframe")
    expect(frame.locator("#quorum")).to_contain_text("3 of 3")
    expect(page.locator("#live")).to_be_in_viewport(ratio=1)
    frame.locator("body").evaluate("(body) => { body.dataset.kept = 'yes' }")

    frame.get_by_role("button", name="Kill etcd-0").press("Enter")
    expect(frame.locator("#quorum")).to_contain_text("2 of 3")
    notice = page.locator(".trouble").element_handle()
    page.wait_for_function("(notice) => !notice.isConnected", arg=notice)  # a poll has replaced it
    expect(frame.get_by_role("button", name="Restart etcd-0")).to_be_focused()
    page.keyboard.press("Enter")
    expect(frame.locator("#quorum")).to_contain_text("3 of 3")
    expect(frame.locator("body")).to_have_attribute("data-kept", "yes")  # the updates did not reload the frame

    page.locator("[data-theme-button]").press("Enter")
    expect(frame.locator("html")).to_have_attribute("data-theme", "light")
    page.locator("#live iframe").hover()

    def has_scrolled() -> bool:
        page.mouse.wheel(0, 600)  # repeated, because the browser does not confirm that it has handled a wheel event
        return page.evaluate("scrollY") > 0

    eventually(has_scrolled, 30, 0.5)
    expect(page.get_by_role("heading", level=1)).not_to_be_in_viewport()


@pytest.mark.soak
def test_a_small_laptop_shows_start_and_every_topic_without_scrolling(new_machine: Machine, page: Page) -> None:
    page.set_viewport_size({"width": 1366, "height": 650})
    page.goto(f"http://127.0.0.1:{new_machine.port}/")
    expect(page.locator("form[action='/learn/continue/'] button")).to_be_in_viewport(ratio=1)
    for way in ("Learn", "Break", "Teach"):
        expect(page.get_by_role("region", name=way, exact=True)).to_be_in_viewport(ratio=1)
    expect(page.locator("#live")).to_be_in_viewport(ratio=0.95)
    page.evaluate("localStorage['cluster-viz.level'] = 'components'")
    page.reload()
    for target in ("etcd-0", "node/worker-1"):
        expect(page.frame_locator("#live iframe").get_by_role("button", name=f"Kill {target}")).to_be_in_viewport()
    page.goto(f"http://127.0.0.1:{new_machine.port}/learn/")
    expect(page.get_by_role("list", name="Topics")).to_be_in_viewport(ratio=1)


@pytest.mark.soak
def test_an_invalid_expert_setting_comes_into_view(machine: Machine, page: Page) -> None:
    page.goto(f"http://127.0.0.1:{machine.port}/")
    page.get_by_text("Expert settings").click()
    page.get_by_label("Seed").fill("1.5")
    page.get_by_text("Expert settings").click()
    page.get_by_role("button", name="Create").click()
    expect(page.get_by_label("Seed")).to_be_focused()


@pytest.mark.soak
def test_the_dashboard_leads_to_the_manual_and_its_search(page: Page) -> None:
    page.locator("#menu > summary").press("Enter")
    page.locator("#menu-help > summary").press("Enter")
    page.get_by_role("link", name="Help for this page").press("Enter")
    expect(page.get_by_role("heading", level=1)).to_have_text("The dashboard")
    page.wait_for_load_state()
    page.keyboard.press("/")
    page.keyboard.type("deploy an application\n")
    page.get_by_role("link", name="Use your own kubectl › Deploy an application").press("Enter")
    expect(page.locator("#deploy-an-application")).to_be_in_viewport()
    copy = page.locator(".listing button").first
    expect(copy).to_have_attribute("data-copy", "kubectl get nodes")
