"""The lab page in a browser: glossary tooltips, and a program that is typed, saved as a draft, run and submitted."""

from playwright.sync_api import Browser, Page, expect

from core.lib.glossary import find_term
from tests.support.machine import Machine
from tests.support.teaching.labs.column import go_on
from tests.support.teaching.labs.worlds.reconcilers import GOOD, POD
from tests.support.web.dashboard.menus import from_menu


def check_glossary(page: Page) -> None:
    """A definition appears on hover, focus and tap: in the lesson, and in a panel that htmx swaps in."""
    tooltip, term = page.locator("#glossary-tooltip"), page.locator("#lab .glossary-term").first
    definition = find_term(term.get_attribute("data-term")).definition
    term.hover()
    expect(tooltip).to_contain_text(definition)
    page.mouse.move(0, 0)
    expect(tooltip).to_be_hidden()

    page.evaluate("location.hash = 'etcd/'")
    term = page.locator("#inspector .glossary-term", has_text="revision")
    page.keyboard.press("Tab")
    term.focus()
    expect(term).to_have_accessible_description(find_term("revision").definition)
    expect(tooltip).to_be_in_viewport(ratio=1)
    page.keyboard.press("Escape")
    expect(tooltip).to_be_hidden()
    expect(term).to_be_visible()  # the panel is still open

    page.locator("#inspector .glossary-term", has_text="quorum").tap()
    expect(tooltip).to_contain_text(find_term("quorum").definition)
    assert len(page.context.pages) == 1, "the first tap does not follow the link"
    page.locator("#lab article h3").tap()
    expect(tooltip).to_be_hidden()
    page.keyboard.press("Escape")


def test_program_is_typed_kept_and_run(empty_machine: Machine, browser: Browser) -> None:
    page = browser.new_page(viewport={"width": 1440, "height": 900}, has_touch=True)
    problems: list[str] = []
    page.on("pageerror", lambda error: problems.append(str(error)))
    page.goto(f"http://127.0.0.1:{empty_machine.port}/labs/")
    page.get_by_role("button", name="Start lab: Controllers and desired state").click()
    check_glossary(page)
    title = page.locator("#lab article h3")
    while (before := title.inner_text()) != "Write a controller":
        go_on(page)
        expect(title).not_to_have_text(before)
    program = page.locator("#editor .cm-content")
    program.click()
    page.keyboard.press("Control+a")
    with page.expect_response("**/lab/draft") as kept:
        page.keyboard.insert_text(f"{GOOD}\n\n{POD}")
    assert kept.value.status == 204
    page.reload()
    expect(program).to_contain_text("if name not in wanted")
    program.click()
    page.keyboard.press("Control+Enter")
    expect(page.locator(".findings .passed")).to_have_count(7)
    with page.expect_download() as file:
        from_menu(page, "Download your work").click()
    assert "passed" in empty_machine.manage("lab", "grade", str(file.value.path()))
    assert not problems
    page.close()
