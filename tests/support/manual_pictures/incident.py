"""Pictures of a misspelled selector and its fix. The search for a fix needs a real instance."""

from playwright.sync_api import Page, expect

from tests.support.manual_pictures.teaching import run_command


def broken_reference(page: Page) -> None:
    assert page.request.post("/api/clusters", data={"name": "demo", "members": 1}).ok
    page.goto("/clusters/demo/?level=application")
    terminal = page.get_by_role("button", name="Terminal").first
    terminal.click()
    run_command(page, "kubectl create deployment menu --image=nginx:1.27 --replicas=2", "created")
    run_command(page, "kubectl rollout status deployment/menu", "successfully")
    run_command(page, "kubectl expose deployment menu --port=80 --selector=app=mneu", "exposed")
    terminal.click()
    expect(page.get_by_role("button", name="Find a fix")).to_be_visible()
    expect(page.locator(".app-note.middle")).to_contain_text("No Pod matches")


def tested_fix(page: Page) -> None:
    broken_reference(page)
    page.get_by_role("button", name="Find a fix").click()
    expect(page.locator(".incident > output")).to_contain_text("A fix that works")
    page.locator(".incident-fix").scroll_into_view_if_needed()
