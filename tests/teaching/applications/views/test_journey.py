"""In a browser, a zip becomes a running application whose assumptions you can change by keyboard."""

import zipfile

import pytest
from playwright.sync_api import expect

from tests.support.axe import violations
from tests.support.chromium import PATIENCE, chromium
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.reports.samples import MANIFEST

pytestmark = pytest.mark.system


def test_a_zip_runs_and_lists_its_assumptions(empty_machine, tmp_path):
    with zipfile.ZipFile(tmp_path / "quiz.zip", "w") as archive:
        archive.writestr("quiz/k8s/web.yaml", MANIFEST.rpartition(b"---")[0])
        archive.writestr("quiz/package.json", "{}")
    with chromium(level="") as browser, browser.new_page(viewport=SMALL_LAPTOP) as page:
        page.goto(f"http://127.0.0.1:{empty_machine.port}/")
        with page.expect_file_chooser() as chooser:
            page.get_by_role("button", name="Choose files").press("Enter")
        chooser.value.set_files(tmp_path / "quiz.zip")

        panel = page.get_by_role("region", name="Assumptions")
        card = page.locator('#application-graph [data-inspect$="/default/web"]').first
        expect(card).to_be_in_viewport(timeout=PATIENCE)
        expect(panel).to_be_in_viewport(ratio=1)
        assert card.bounding_box()["y"] + card.bounding_box()["height"] <= panel.bounding_box()["y"]
        assert empty_machine.cluster("quiz").ready_pods()
        expect(panel).to_contain_text("Skipped files (1)")

        panel.get_by_role("link", name="Change").press("Enter")
        expect(page.locator("#stand-in textarea")).to_be_in_viewport(timeout=PATIENCE)
        expect(page.get_by_role("heading", name="Stand-in")).to_be_focused()

        users = panel.locator("li:has(form)")
        users.get_by_role("button", name="Change").press("Enter")
        assert not violations(page, "#assumptions")
        page.keyboard.press("Control+a")
        page.keyboard.type("37\n")
        expect(users.locator("p")).to_contain_text("37")
        expect(users.get_by_role("button", name="Change")).to_be_focused()

        panel.get_by_role("button", name="Remove").press("Enter")
        page.locator("#inspector").get_by_role("button", name="Delete", exact=True).press("Enter")
        expect(panel).not_to_contain_text("Secret web", timeout=PATIENCE)

        panel.locator("summary").first.press("Enter")
        page.wait_for_function("() => localStorage['assumptions-folded']")
        page.reload()
        expect(panel.get_by_role("heading")).to_be_visible()
        expect(users).to_be_hidden()
