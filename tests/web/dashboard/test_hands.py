"""A person who changes the cluster from its page: applies, scales and edits."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.machine import Machine
from tests.support.web.dashboard.menus import from_menu

WEB = "/apis/apps/v1/namespaces/default/deployments/web"
MERGE = {"Content-Type": "application/merge-patch+json"}


def write_over(page: Page, line: str, text: str) -> None:
    """Put the cursor behind a line of the editor, and type it anew."""
    page.locator(".cm-line", has_text=line).first.click()
    page.keyboard.press("End")
    page.keyboard.press("Shift+Home")
    page.keyboard.type(text)


def test_manifest_is_applied_from_the_menu(page: Page) -> None:
    from_menu(page, "Apply").click()
    page.get_by_role("button", name="Deployment", exact=True).click()
    page.get_by_role("button", name="Apply", exact=True).click()
    expect(page.locator(".outcome")).to_contain_text("deployment.apps/hello created")
    expect(page.locator("#picture .pod", has_text="hello")).to_have_count(3, timeout=60_000)
    expect(page.locator("#story-list")).to_contain_text("kubernetes-admin created Deployment hello")


def test_fault_stands_on_its_line_and_what_was_typed_survives_a_reload(page: Page) -> None:
    page.keyboard.press("a")
    page.get_by_role("button", name="Service", exact=True).click()
    write_over(page, "- port: 80", "- port: 80000")
    page.get_by_role("button", name="Dry run", exact=True).click()
    expect(page.locator(".faults").first).to_contain_text("must be between 1 and 65535")
    expect(page.locator(".cm-lint-marker-error")).to_have_count(1)
    page.get_by_role("button", name="line 10").first.click()
    expect(page.locator(".cm-activeLine")).to_contain_text("80000")
    page.reload()
    expect(page.locator(".cm-content")).to_contain_text("80000")


@pytest.mark.soak
def test_workload_is_scaled_beside_its_number(page: Page) -> None:
    page.locator('#picture [data-inspect="object/deployments.apps/default/web"]').click()
    stepper = page.locator("#inspector .stepper")
    wanted = int(stepper.locator("output").inner_text())
    stepper.get_by_role("button", name="Scale up").click()
    expect(stepper.locator("output")).to_have_text(str(wanted + 1))
    stepper.get_by_role("button", name="Scale down").click()
    expect(stepper.locator("output")).to_have_text(str(wanted))


def test_edit_that_comes_second_is_joined_and_saved(machine: Machine, page: Page) -> None:
    page.evaluate("location.hash = 'edit/deployments.apps/default/web'")
    panel, demo = page.locator("#editor"), machine.cluster("demo")
    expect(panel.locator(".cm-content")).to_contain_text("progressDeadlineSeconds")
    demo.session.patch(f"{demo.url}{WEB}", json={"spec": {"replicas": 3}}, headers=MERGE, timeout=30).raise_for_status()
    write_over(page, "progressDeadlineSeconds: 600", "progressDeadlineSeconds: 700")
    panel.get_by_role("button", name="Save").click()
    expect(panel.locator(".outcome")).to_contain_text("kubernetes-admin changed the object while you were editing")
    expect(panel.locator(".cm-content")).to_contain_text("replicas: 3")
    panel.get_by_role("button", name="Save").click()
    expect(panel.locator(".outcome")).to_contain_text("Saved.")
    spec = demo.get(WEB)["spec"]
    assert (spec["replicas"], spec["progressDeadlineSeconds"]) == (3, 700)
