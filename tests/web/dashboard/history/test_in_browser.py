"""A recording plays from a file. It contains the dashboard's History view, so this also tests that view."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.web.dashboard.history.incident import MARKUP, incident

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

SEEK = """async (now) => {
  const { snapshotAt } = await import('js/recording/seek.js');
  return snapshotAt(recording.snapshot, recording.batches, now);
}"""


def state_of(snapshot):
    objects = {
        (resource, key, name): values[row]
        for resource, columns in snapshot["objects"].items()
        for row, key in enumerate(columns["key"])
        for name, values in columns.items()
        if values[row] is not None
    }
    return objects, snapshot["status"]["components"], snapshot["status"]["etcd"]["leader"]


def follow_a_cause(page: Page) -> None:
    page.keyboard.press("h")
    page.locator("#history [type=search]").press_sequentially("v")  # not the key for the next level
    expect(page.locator("body")).to_have_attribute("data-level", "internals")
    page.locator("#history [type=search]").fill("deployment")
    page.locator("#history .plot").press("ArrowRight")
    details = page.locator("#history .details")
    expect(details).to_contain_text("Changed by kubernetes-admin")
    expect(details).to_contain_text("env[</script>].value+ •••")
    expect(page.locator("#clock")).to_have_text("00:01:00.0")
    page.locator("#log-details").dispatch_event("click")
    expect(page.locator("#story-list")).to_contain_text(MARKUP)
    details.get_by_role("button", name="ReplicaSet").first.click()
    expect(details).to_contain_text("deployment-controller")
    expect(page.locator("#history .arrows .cause")).to_have_count(1)
    assert violations(page) == []


def ask_why(page: Page) -> None:
    page.locator("#history [type=search]").fill("worker-2")
    page.get_by_label("Table", exact=True).check()
    page.locator("#history tr", has_text="NotReady").first.get_by_role("button").click()
    expect(page.locator("#outlook")).to_contain_text(re.compile(r"worker-2.*In [45] min", re.DOTALL))
    title = page.locator(".incident h3 a").first
    if not title.is_visible():
        page.locator("#outlook-why").click()
    title.click()
    expect(page.locator("#inspector .reasons")).to_contain_text("worker-2")
    page.get_by_role("button", name="Close History").click()


def test_recording_plays_from_a_file_and_opens_no_connection(client, tmp_path):
    incident()
    path = tmp_path / "demo.html"
    path.write_bytes(client.get("/clusters/demo/recording.html", {"from": 50, "to": 165}).content)
    snapshots = [client.get("/clusters/demo/snapshot.json", {"at": at}).json() for at in (60, 114, 160)]
    problems = []
    with chromium() as browser:
        page = browser.new_page(viewport={"width": 1280, "height": 800}, offline=True)
        page.on("pageerror", lambda error: problems.append(str(error)))
        page.on("console", lambda message: problems.append(message.text))  # such as a blocked connection
        page.goto(path.as_uri())
        expect(page.locator("#clock")).to_have_text("00:00:50.0")
        for snapshot in snapshots:
            assert state_of(page.evaluate(SEEK, snapshot["now"])) == state_of(snapshot)
        follow_a_cause(page)
        ask_why(page)
        page.locator("#menu > summary").press("Enter")
        page.locator("#parts-menu > summary").click()
        page.locator('[data-open-part="workload/default/web"]').click()
        expect(page.locator("#part")).to_contain_text("Revision 2")
        for level in page.locator("#levels button").all():
            level.click()
            expect(page.locator('#stage [data-inspect="service/default/web"]:visible').first).to_be_visible()
        expect(page.locator('#application [data-inspect="service/default/web"]')).to_be_visible()
        page.locator('#application [data-inspect^="pod/default/web-"] ~ .app-toggle').first.press("Enter")
        expect(page.locator("#application .app-row", has_text="image:")).to_be_attached()
        page.locator('#application [data-inspect="service/default/web"]').press("Enter")
        page.get_by_role("button", name="Focus on the selection").click()
        expect(page.locator('#application [data-inspect^="object/deployments"]')).to_have_count(0)
        page.locator("#application-bar").get_by_role("button", name="Workloads").click()
        page.locator('.app-card:has([data-opens="service/default/web"]) .head').press("Enter")
        expect(page.locator('#application [data-inspect="service/default/web"]')).to_be_visible()
        page.locator('#replay [data-speed="60"]').click()
        page.get_by_label("Replay from here").click()
        expect(page.locator("#clock")).to_have_text("00:02:45.0")
        expect(page.get_by_label("Replay from here")).to_be_visible()
    assert problems == []
