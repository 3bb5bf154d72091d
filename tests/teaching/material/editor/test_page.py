"""The editor of labs in a browser."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.machine import ROOT
from tests.support.manual_pictures.teaching import post, run_command

pytestmark = pytest.mark.system

JOB = 120_000  # milliseconds for a replay or a proof on a busy machine


def field(page, name):
    return page.locator(f'[data-field="{name}"]')


def new_context(browser, machine):
    context = browser.new_context(base_url=f"http://127.0.0.1:{machine.port}", viewport={"width": 1366, "height": 650})
    context.set_default_timeout(JOB)
    return context


def test_no_text_is_lost_to_a_lost_server_a_closed_tab_or_a_second_tab(browser, empty_machine):
    with new_context(browser, empty_machine) as context:
        first = context.new_page()
        first.goto("/own-labs/")
        url = post(first, "/material/new", kind="lab", title="Texts")
        first.goto(f"{url}?part=introduction")
        first.route("**/save", lambda route: route.abort())
        field(first, "text").fill("Typed without a server")
        expect(first.locator("#unsaved")).to_contain_text("This browser keeps your text")
        field(first, "title").focus()
        first.close()

        second = context.new_page()
        second.goto(f"{url}?part=introduction")
        expect(second.locator("#preview")).to_contain_text("Typed without a server", timeout=JOB)
        expect(second.locator("#save-state")).to_have_text("Draft, saved")
        field(second, "text").focus()
        elsewhere = {"part": "introduction", "field": "text", "known": "Typed without a server"}
        post(second, f"{url}save", value="From another tab", **elsewhere)
        second.keyboard.press("Control+End")
        second.keyboard.type(", and more")
        expect(field(second, "text")).to_have_value(re.compile("^From another tab"), timeout=JOB)
        second.keyboard.type(" after it")
        both = "From another tab Typed without a server, and more after it"
        expect(second.locator("#preview .prose")).to_have_text(both, timeout=JOB)
        post(second, f"{url}delete")


def add(page, label, title):
    page.get_by_role("button", name=label).click()
    expect(field(page, "title")).to_have_value(re.compile("^New "), timeout=JOB)
    field(page, "title").fill(title)


def record(page, button, command, output):
    page.get_by_role("button", name=button, exact=True).click()
    page.get_by_role("button", name="Stop recording").wait_for()
    run_command(page, command, output)
    page.reload()
    expect(page.locator("#recording")).to_contain_text(command, timeout=JOB)
    page.get_by_role("button", name="Stop recording").click()
    page.get_by_text("Doing nothing fails. Your commands pass.").wait_for()


@pytest.mark.soak
def test_the_tutorial_makes_a_lab_that_a_student_passes(browser, new_machine):
    scale, stop = re.findall(r"^ +(kubectl .*)", (ROOT / "docs" / "first-lab.md").read_text(), re.MULTILINE)
    new_machine.manage("cluster", "import", str(ROOT / "docs" / "examples" / "quiz"), "--as", "quiz")
    with new_context(browser, new_machine) as context:
        page = context.new_page()
        page.goto("/clusters/quiz/")
        for entry in ("Menu", "Save and share", "New lab from this cluster"):
            page.get_by_text(entry, exact=True).click()
        field(page, "card.about").fill("Scale the quiz.")
        add(page, "+ Task", "Scale the API")
        field(page, "text").fill("Run four Pods of the Deployment `api`.")
        record(page, "Record", scale, "api scaled")
        record(page, "Solve it another way", """kubectl patch deploy api -p '{"spec":{"replicas":4}}'""", "patched")
        add(page, "+ Prediction", "Without a database")
        for name, text in {"ask": "Do the Pods of api stay ready?", "choices.a": "No", "choices.b": "Yes"}.items():
            field(page, name).fill(text)
        page.get_by_label("Choice 2 is right").check()
        add(page, "+ Task", "Stop the database")
        field(page, "text").fill("Scale the StatefulSet `db` to 0.")
        record(page, "Record", stop, "db scaled")

        page.get_by_role("button", name="Try as a student").click()
        page.get_by_role("heading", name="Stop the database").wait_for()
        run_command(page, stop, "db scaled")
        page.locator('#lab article[data-standing="passed"]').wait_for()
        page.go_back()
        page.get_by_role("button", name="Publish").click()
        page.get_by_role("link", name="Assign to a new class").first.wait_for()
