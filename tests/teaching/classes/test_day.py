"""A class as docs/first-class.md tells it, in real browsers: a teacher's, and those of the students.

Each button that the teacher presses is one that the document names, and each that it names is pressed.
"""

import csv
import io
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.chromium import PATIENCE, chromium
from tests.support.machine import ROOT, Machine
from tests.support.soak import in_soak

pytestmark = pytest.mark.system

DOCUMENT = (ROOT / "docs/first-class.md").read_text()
STEPS = DOCUMENT.partition("\n1. ")[2].partition("\n## ")[0]
NAMED = set(re.findall(r"\*([A-Z][^*]+)\*", STEPS))
GUESSES = {
    "Ada": "waits",
    "Bob": "waits",
    "Cleo": "lost",
    "Dan": "waits",
    "Eve": "fails",
}  # the choice of each: it waits, it is lost, it fails
LABELS = {"waits": "It waits", "lost": "It succeeds", "fails": "It fails"}
EXPORTED = {"waits": "waits", "lost": "succeeds,", "fails": "fails,"}  # the second word of each answer


@pytest.fixture
def browser() -> Iterator[Browser]:
    with chromium() as started:
        expect.set_options(timeout=90_000)  # seven pages on two cores, which others may want too
        yield started
        expect.set_options(timeout=PATIENCE)


class Teacher:
    """Presses what the document says, on the page that is open."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.pressed: set[str] = set()

    def press(self, name: str) -> None:
        assert name in NAMED, f"docs/first-class.md does not say to press {name}"
        self.pressed.add(name)
        wanted = re.compile(f"^{re.escape(name)}\\b")
        page = self.page
        found = page.get_by_role("button", name=wanted).or_(page.get_by_role("link", name=wanted))
        found.or_(page.locator("summary", has_text=name)).first.click()


def join(browser: Browser, machine: Machine, code: str, name: str) -> Page:
    """With a phone: there is less to paint."""
    page = browser.new_context(viewport={"width": 390, "height": 780}, reduced_motion="reduce").new_page()
    page.set_default_timeout(90_000)
    page.goto(f"http://127.0.0.1:{machine.port}/join/")
    page.get_by_label("Class code").fill(code)
    page.get_by_label("Your name").fill(name)
    assert "Join" in NAMED
    page.get_by_role("button", name="Join").click()
    expect(page.locator("#lab h3").first).to_have_text("How etcd replicates data")
    return page


def guess(page: Page, choice: str) -> None:
    page.locator("#lab-on").click()
    page.locator(f"#lab [value={choice}]").check()
    page.get_by_role("button", name="Save prediction").click()
    expect(page.get_by_role("button", name="Change answer")).to_be_visible()


@pytest.mark.parametrize("names", [pytest.param(["Ada", "Cleo"], id="two"), in_soak(list(GUESSES), id="five")])
def test_class_is_taught_as_the_document_says(empty_machine: Machine, browser: Browser, names: list[str]) -> None:
    machine, size = empty_machine, len(names)
    guesses = {name: GUESSES[name] for name in names}
    page = browser.new_context(viewport={"width": 1280, "height": 900}).new_page()
    page.set_default_timeout(90_000)
    teacher = Teacher(page)
    page.goto(f"http://127.0.0.1:{machine.port}/")
    teacher.press("Classes")
    page.get_by_role("combobox", name="First lab").select_option("why-three")
    teacher.press("Open a class")
    code = page.locator(".typed-code").inner_text()
    students = {name: join(browser, machine, code, name) for name in names}
    expect(page.locator(".students tbody tr")).to_have_count(size)

    for name, choice in guesses.items():
        guess(students[name], choice)
    poll = page.locator("#poll-1")
    expect(poll).to_contain_text(f"{size} of {size} answered")
    expect(poll.locator("meter")).to_have_count(0)  # nobody knows yet what the others think
    teacher.press("Show responses")
    for choice, count in Counter(guesses.values()).items():
        expect(poll.locator("li", has_text=LABELS[choice]).locator("strong")).to_have_text(str(count))
    expect(poll).not_to_contain_text("✓ correct answer")

    teacher.press("Add a fault")
    page.locator("select[name=fault]").select_option("kill etcd-0")
    page.locator("select[name=duration]").select_option("")
    teacher.press("Apply to all clusters")
    expect(page.locator(".notice")).to_contain_text(f"applied to {size} clusters")
    expect(page.locator(".parts i.stopped")).to_have_count(size)
    teacher.press("Pause all clusters")
    expect(students["Ada"].locator("#word")).to_contain_text("Your instructor has paused all clusters")
    teacher.press("Resume all clusters")
    teacher.press("Show correct answer")

    teacher.press("Project")
    expect(students["Ada"].locator("#word")).to_contain_text("on the projector, without your name")
    with page.expect_popup() as opened:
        page.get_by_role("link", name="Open the room view").click()
    projector = opened.value
    expect(projector.locator("#room-mirror h2")).to_have_text("A student’s cluster")
    students["Ada"].get_by_role("button", name="Show with my name").click()
    expect(projector.locator("#room-mirror h2")).to_have_text("Ada")

    with page.expect_download() as download:
        teacher.press("Results as CSV")
    rows = list(csv.DictReader(io.StringIO(Path(download.value.path()).read_text("utf-8-sig"))))
    said = {row["student"]: row["answer"] for row in rows if row["step"] == "What if the leader fails?"}
    for name, choice in guesses.items():
        assert said[name].split()[1] == EXPORTED[choice]
    teacher.press("JSON")
    expect(page).to_have_url(re.compile("results.json$"))
    page.go_back()
    teacher.press("End the class")
    teacher.press("End class now")
    expect(page.locator(".lead")).to_contain_text("has ended")
    teacher.press("Delete the class")
    teacher.press("Delete permanently")
    expect(page).to_have_url(re.compile("/class/$"))
    assert teacher.pressed | {"Join"} == NAMED
