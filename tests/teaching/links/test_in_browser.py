"""A link that you copy from the menu opens the same failure in another browser profile."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, expect

from core.teaching.links.fragments import cluster_fragment
from tests.support.machine import Machine
from tests.support.web.dashboard.menus import from_menu

LAPTOP = {"width": 1366, "height": 650}
MANIFEST = """\
workers: 2
script: |
  > kubectl create secret generic db --from-literal=password=hunter-2000
  > kubectl create deployment web --image=nginx:lates
  > kill scheduler
  > run 40s
"""


def test_a_copied_link_opens_in_another_profile(empty_machine: Machine, browser: Browser) -> None:
    home = f"http://127.0.0.1:{empty_machine.port}"
    with browser.new_page(viewport=LAPTOP, permissions=["clipboard-read", "clipboard-write"]) as page:
        page.goto(f"{home}/link/")
        page.get_by_label("A link, a cluster description or manifests").fill(MANIFEST)
        page.get_by_role("button", name="Open", exact=True).click(timeout=120_000)
        page.locator('body[data-link="live"]').wait_for(timeout=120_000)
        from_menu(page, "Copy a link to this cluster").click()
        dialog = page.get_by_role("dialog", name="Copy a link to this cluster")
        expect(dialog.get_by_role("button", name="Copy link")).to_be_in_viewport(ratio=1, timeout=120_000)
        region = dialog.get_by_role("region", name="Cluster description")
        expect(region).to_contain_text("kill scheduler")
        description = region.text_content()
        assert not Axe().run(page, "#link-dialog").response["violations"]
        dialog.get_by_role("button", name="Copy link").click()
        expect(dialog.get_by_role("status")).to_have_text("Copied the link.")
        link = page.evaluate("navigator.clipboard.readText()")
        page.keyboard.press("Escape")
        expect(page.locator("#menu > summary")).to_be_focused()
    with browser.new_page(viewport=LAPTOP) as page:
        page.goto(link[:-40])
        expect(page.get_by_role("alert").filter(has_text="incomplete or malformed")).to_be_visible()
        readable = page.locator("textarea").input_value()
        assert "script:" in readable
        assert readable in description
        assert not Axe().run(page).response["violations"]
        page.locator("textarea").fill(link)
        expect(page.locator("textarea")).not_to_have_value(link)
        page.get_by_role("button", name="Open", exact=True).click(timeout=120_000)
        expect(page.locator("#incident-list")).to_contain_text("scheduler", timeout=120_000)


@pytest.mark.soak
def test_a_link_opens_a_demo_at_its_scene(empty_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=LAPTOP) as page:
        page.goto(f"http://127.0.0.1:{empty_machine.port}/link/#demo=election&scene=3")
        page.get_by_role("button", name="Open", exact=True).click()
        link = page.locator('meta[name="portable-link"]')
        expect(page.locator("#caption [data-act='2']")).to_be_visible(timeout=120_000)
        expect(link).to_have_attribute("content", "demo=election&scene=3")


def test_a_file_that_is_not_utf_8_is_refused_by_name(empty_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=LAPTOP) as page:
        page.goto(f"http://127.0.0.1:{empty_machine.port}/link/")
        area, problem, text = page.locator("textarea"), page.locator("#link-problem"), "# Grüner Tee"

        def choose(encoding):
            file = {"name": "tea.yaml", "mimeType": "text/plain", "buffer": text.encode(encoding)}
            page.get_by_label("Or read the text from a file").set_input_files(file)

        area.fill("workers: 2")
        choose("cp1252")
        expect(problem).to_contain_text("“tea.yaml” is not UTF-8 text")
        expect(area).to_have_value("workers: 2")
        choose("utf-8-sig")
        expect(area).to_have_value(text)
        expect(problem).to_be_empty()


def test_a_link_from_a_mail_opens_or_is_refused_as_a_link(empty_machine: Machine, browser: Browser) -> None:
    address = f"http://127.0.0.1:{empty_machine.port}/link/"
    link = f"{address}#{cluster_fragment(MANIFEST)}"
    with browser.new_page(viewport=LAPTOP) as page:
        page.goto(address)
        area, problem = page.locator("textarea"), page.locator("#link-problem")
        for pasted in (f"{link[:72]}\n  {link[72:]}\n", f"<{link}>", link.replace("=", "%3D")):
            area.fill(pasted)
            expect(area).to_have_value(MANIFEST)
        area.fill(f"{address}#cluster=1.")
        page.get_by_role("button", name="Open", exact=True).click()
        expect(problem).to_contain_text("incomplete or malformed")
        assert page.url == address
        expect(page.get_by_text("Preparing your cluster")).to_be_hidden()
