"""Save as demo on a running instance."""

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, expect

from core.lib.releases import CURRENT_RELEASE
from tests.support.machine import Machine
from tests.support.web.dashboard.menus import from_menu


def test_menu_item_downloads_a_script(empty_machine: Machine, browser: Browser) -> None:
    empty_machine.manage("cluster", "create", "talk", "--workers", "1")
    empty_machine.manage("fault", "talk", "kill", "scheduler")
    with browser.new_page(viewport={"width": 1280, "height": 800}) as page:
        page.goto(f"http://127.0.0.1:{empty_machine.port}/clusters/talk/")
        from_menu(page, "Save as demo").click()
        with page.expect_download(timeout=120_000) as download:
            page.get_by_role("button", name="Download the script").click()
        script = download.value.path().read_text()
        assert script.endswith(f"{CURRENT_RELEASE}\n\n> kill scheduler\n# Run `kill scheduler`.\n")
        expect(page.get_by_text("Saved. The first lines")).to_be_visible()
        assert not Axe().run(page).response["violations"]
