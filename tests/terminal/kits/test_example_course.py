"""An instructor uploads the manual's example kit, and a student follows its README in the browser."""

import re
import shutil
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.support.chromium import chromium
from tests.support.machine import ROOT, Machine

pytestmark = pytest.mark.system

KIT = ROOT / "docs/examples/kit"
EXERCISE = re.compile(r"```sh\n(.*?)\n```(.*?)```text\n(.*?)\n```", re.DOTALL)
KEYS = re.compile(r"Type `(.+?)` and (Enter|Esc)")
PATIENCE = 90_000  # milliseconds


def open_class(page: Page, site: str, archive: str) -> str:
    """Return the code of a class with the kit and an empty cluster."""
    page.goto(f"{site}/class/")
    page.get_by_label("Class name").fill("Bakery")
    page.get_by_label("First lab").select_option("")
    page.get_by_role("button", name="Open a class").click()
    page.get_by_label("Activity").select_option(label="Empty cluster")
    page.get_by_role("button", name="Assign", exact=True).click()
    expect(page.locator("#assignments")).to_contain_text("Empty cluster")
    page.get_by_role("link", name="Kit", exact=True).click()
    page.locator("input[name=kit]").set_input_files(archive)
    page.locator("#upload-kit").click()
    expect(page.locator("#kit-report")).to_contain_text("Findings: 0.", timeout=PATIENCE)
    return page.url.split("/")[4]


def open_terminal(page: Page, site: str, code: str) -> None:
    page.goto(f"{site}/join/")
    page.get_by_label("Class code").fill(code)
    page.get_by_label("Your name").fill("Student")
    page.get_by_role("button", name="Join").click()
    page.locator(".works li").get_by_role("button").first.click()
    page.wait_for_url("**/clusters/**")
    page.keyboard.press("`")
    expect(page.locator("#shell .xterm-rows")).to_contain_text("~$", timeout=PATIENCE)
    page.get_by_role("button", name="Maximize the terminal").click()
    expect(page.get_by_label("Terminal input")).to_be_focused()


def do_exercise(page: Page, commands: str, instructions: str, output: str) -> None:
    screen = page.locator("#shell .xterm-rows")
    page.keyboard.insert_text(commands)
    page.keyboard.press("Enter")
    for text, key in KEYS.findall(instructions):
        page.keyboard.type(text)
        page.keyboard.press(key.replace("Esc", "Escape"))
    expect(screen).to_contain_text(output, timeout=PATIENCE)
    page.keyboard.press("Control+l")
    expect(screen).to_have_text("~/bakery$", timeout=PATIENCE)


def test_a_student_follows_an_uploaded_course(tmp_path: Path) -> None:
    exercises = EXERCISE.findall((KIT / "README.md").read_text())
    assert len(exercises) == 6
    archive = shutil.make_archive(str(tmp_path / "course"), "zip", KIT)
    with Machine("--no-demo") as machine, chromium() as browser:
        site = f"http://127.0.0.1:{machine.port}"
        instructor, student = (browser.new_page(reduced_motion="reduce") for _ in range(2))
        for page in (instructor, student):
            page.set_default_timeout(PATIENCE)
        open_terminal(student, site, open_class(instructor, site, archive))
        for exercise in exercises:
            do_exercise(student, *exercise)
