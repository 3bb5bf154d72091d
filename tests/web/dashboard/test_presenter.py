"""A presenter at the whole running machine: a story opened from the home page, and told by one key."""

import pytest
from playwright.sync_api import Browser, expect

from tests.support.machine import Machine, eventually

pytestmark = pytest.mark.slow

PATIENCE = 60_000  # milliseconds: the first act waits until three Pods run


def test_story_goes_on_and_back_by_the_keys_of_a_remote(empty_machine: Machine, browser: Browser) -> None:
    page = browser.new_page(viewport={"width": 1280, "height": 800})
    page.goto(f"http://127.0.0.1:{empty_machine.port}/")
    page.get_by_role("button", name="Start demo: Quorum lost").click()
    caption = page.locator("#caption")
    expect(page.locator("body")).to_have_attribute("data-big", "true", timeout=PATIENCE)
    expect(caption).to_contain_text("Three etcd members store", timeout=PATIENCE)
    expect(page.locator("body")).to_have_attribute("data-level", "components")
    expect(page.locator("#highlights .highlight")).to_have_count(1)
    page.keyboard.press("PageDown")
    expect(caption).to_contain_text("configmap/one created", timeout=PATIENCE)
    cluster = empty_machine.cluster("quorum")
    path = "/api/v1/namespaces/default/configmaps/one"
    assert cluster.get(path)["metadata"]["name"] == "one"
    page.reload()
    expect(caption).to_contain_text("configmap/one created", timeout=PATIENCE)
    page.keyboard.press("Space")
    expect(caption).to_contain_text("one of the two followers", timeout=PATIENCE)
    page.keyboard.press("ArrowLeft")
    expect(caption).to_contain_text("configmap/one created", timeout=PATIENCE)
    page.keyboard.press("PageUp")
    expect(caption).to_contain_text("Three etcd members store", timeout=PATIENCE)
    eventually(lambda: cluster.get(path).get("code") == 404)
    page.close()
