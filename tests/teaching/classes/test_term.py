"""A course in real browsers, from the roster to the exported gradebook, with a restart of the server in between."""

import csv
import io
import re
import sqlite3
import time
from contextlib import closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from bench.restarting import kill_all
from bench.student import MERGE
from core.teaching.classes import dates
from core.teaching.drills.steps import Cause
from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.chromium import chromium
from tests.support.machine import Machine
from tests.support.teaching.classroom.buttons import press

pytestmark = pytest.mark.system

ZONE, DAY = "Europe/Berlin", 86_400
ROSTER = (
    "Cloud 101, winter term\r\n\r\nNachname;Vorname;Matrikelnummer\r\nLee;Kim;007\r\nLee;Kim;008\r\nÖz;Zoë;0123\r\n"
)
CARD = "title: Control plane quiz\nabout: Two questions.\nminutes: 2\nconcepts: [etcd]\nmembers: 1\nworkers: 1\n"
QUESTION = "---\nkind: write\ntitle: {0}\nask: {1}\naccept: [{2}]\npoints: {3}\n---\nAnswer in one word.\n"
LESSON = QUESTION.format("Placing", "What assigns a Pod to a node?", "scheduler", 1.5) + QUESTION.format(
    "Storing", "What stores the objects?", "etcd", 2
)
LAB, DRILL, EXAM = "Control plane quiz", "A Service is unreachable", "Short CKA practice exam"


def in_days(days: int) -> str:
    return dates.as_field(time.time() + days * DAY, ZONE)


def set_up_course(teacher: Page) -> dict[str, tuple[str, str]]:
    """Return the address and the access word on each slip, by student ID."""
    teacher.get_by_label("Class name").fill("Cloud 101")
    expect(teacher.get_by_label("Time zone")).to_have_value(ZONE)
    teacher.get_by_label("First lab").select_option("")
    teacher.get_by_role("button", name="Open a class").dblclick()
    for title, due in ((LAB, in_days(-2)), (DRILL, in_days(7)), (EXAM, in_days(14))):
        teacher.get_by_label("Activity").select_option(label=title)
        teacher.get_by_label("Due").fill(due)
        press(teacher, "Assign")
        expect(teacher.locator("#assignments")).to_contain_text(title)
    teacher.locator("#assignments").get_by_role("link", name=EXAM).click()
    with teacher.expect_navigation():
        press(teacher, "Count it anyway")
    press(teacher, "Students")
    file = {"name": "roster.csv", "mimeType": "text/csv", "buffer": ROSTER.encode("cp1252")}
    teacher.get_by_label("CSV or Excel file").set_input_files(file)
    press(teacher, "Preview")
    teacher.get_by_label("Encoding").select_option("cp1252")
    press(teacher, "Use this encoding")
    expect(teacher.locator("#summary")).to_have_text("3 new, 0 changed, 0 unchanged")
    press(teacher, "Import roster")
    for row in (0, 1):  # both are called Kim Lee
        teacher.locator("#people a").nth(row).click()
        teacher.get_by_label(f"Extension for {LAB}").fill(in_days(1))
        press(teacher, "Extend")
        expect(teacher.locator(".notice")).to_contain_text("saved")
        press(teacher, "Students")
    press(teacher, "Print access words")
    expect(teacher.locator(".slips li")).to_have_count(3)
    slips = (slip.locator("dd").all_inner_texts() for slip in teacher.locator(".slips li").all())
    return {student_id: (address, word) for _, address, student_id, word in slips}


def join(browser: Browser, name: str, slip: tuple[str, str]) -> Page:
    """On a phone, where there is less to paint."""
    page = browser.new_context(viewport={"width": 390, "height": 780}, reduced_motion="reduce").new_page()
    page.goto(slip[0])
    page.get_by_label("Your name or student ID").fill(name)
    page.get_by_label("Access word").fill(slip[1])
    press(page, "Join")
    expect(page.locator(".works li")).to_have_count(3)
    return page


def open_work(page: Page, title: str) -> None:
    page.locator(".works li", has_text=title).get_by_role("button").first.click()


def answer(page: Page, text: str) -> None:
    page.locator("#lab textarea").fill(text)
    press(page, "Check answer")
    expect(page.locator("#lab article")).to_have_attribute("data-standing", "passed")


def next_step(page: Page) -> None:
    page.locator("#lab-on").click()
    expect(page.locator("#lab h3").first).to_have_text("Storing")


def stored(machine: Machine, query: str, *values: str) -> tuple[str, int]:
    with closing(sqlite3.connect(machine.data / "cluster-viz.sqlite3")) as database:
        return database.execute(query, values).fetchone()


def diagnose(page: Page, machine: Machine) -> str:
    """Give the correct diagnosis for this student's variant, and return the cluster's name."""
    cluster = page.url.split("/")[4]
    query = "SELECT lab, seed FROM core_labrun JOIN core_cluster c ON c.id = cluster_id WHERE c.name = ?"
    step = next(step for step in lab_named(*stored(machine, query, cluster)).steps if isinstance(step, Cause))
    objects = page.locator("#diagnose option").evaluate_all("(options) => options.map((option) => option.value)")
    page.locator("#diagnose select").select_option(next(filter(step.is_faulty, objects)))
    page.get_by_role("radio").nth(step.choices(stored(machine, query, cluster)[1]).index(step.cause)).check()
    press(page, "Submit diagnosis")
    expect(page.locator("#diagnosis")).to_contain_text("Your diagnosis is")
    return cluster


def solve_drill(page: Page, machine: Machine) -> None:
    cluster = machine.cluster(page.url.split("/")[4])
    cluster.use_kubeconfig(
        page.request.get(f"http://127.0.0.1:{machine.port}/clusters/{cluster.name}/kubeconfig").text()
    )
    services = f"/api/v1/namespaces/{page.locator('#ticket code').first.inner_text()}/services"
    for service in cluster.get(services)["items"]:
        url, patch = f"{cluster.url}{services}/{service['metadata']['name']}", {"spec": {"selector": {"tier": None}}}
        cluster.session.patch(url, json=patch, headers=MERGE).raise_for_status()
    press(page, "Check my repair")
    expect(page.locator("#verdict")).to_contain_text("Your repair works")
    diagnose(page, machine)


def test_course_from_roster_to_gradebook(tmp_path: Path) -> None:
    (tmp_path / "quiz").mkdir()
    (tmp_path / "quiz" / "lab.yaml").write_text(CARD)
    (tmp_path / "quiz" / "lesson.md").write_text(LESSON)
    with Machine("--no-demo", "--labs", str(tmp_path)) as machine, chromium(level="overview") as browser:
        teacher = browser.new_context(viewport={"width": 1280, "height": 800}, timezone_id=ZONE).new_page()
        teacher.goto(f"http://127.0.0.1:{machine.port}/class/")
        slips = set_up_course(teacher)

        kim = join(browser, "007", slips["007"])  # starts the lab, and finishes it on another device
        open_work(kim, LAB)
        answer(kim, "scheduler")
        next_step(kim)
        kim.close()
        kim = join(browser, "Kim Lee", slips["007"])
        open_work(kim, LAB)
        expect(kim.locator("#lab h3").first).to_have_text("Storing")
        answer(kim, "etcd")
        press(kim, "Assignments")
        open_work(kim, DRILL)
        solve_drill(kim, machine)
        kim.close()

        namesake = join(browser, "Kim Lee", slips["008"])  # skips the lab, and only looks at one task of the exam
        open_work(namesake, LAB)
        next_step(namesake)
        press(namesake, "Hand in")
        open_work(namesake, EXAM)
        namesake.locator(".drill-list button").first.click()
        expect(namesake.locator("#ticket")).to_contain_text("Task 1")
        namesake.goto(f"http://127.0.0.1:{machine.port}/me/labs/")

        late = join(browser, "0123", slips["0123"])  # has no extension
        open_work(late, LAB)
        answer(late, "scheduler")
        press(late, "Hand in")
        expect(late.locator(".works li", has_text=LAB)).to_contain_text("late")

        kill_all(machine)
        machine.start()
        open_work(namesake, EXAM)
        namesake.get_by_text("End the exam").click()
        press(namesake, "End and check my work")
        expect(namesake.locator("#results")).to_contain_text("0 of 100 points")

        press(teacher, "Gradebook")
        expect(teacher.locator("#gradebook tbody tr").last).to_contain_text(re.compile(r"1\.5.*(2 d|47 h) late"))
        with teacher.expect_download() as download:
            press(teacher, "Export for Excel")
        text = Path(download.value.path()).read_text("utf-8-sig")
        teacher.locator("#gradebook td a").first.click()
        expect(teacher.locator("#lab textarea")).to_have_value("etcd")
        assert "Traceback" not in machine.log()

    rows = list(csv.DictReader(io.StringIO(text)))
    columns = [f"{title}: {part}" for title in (LAB, DRILL, EXAM) for part in ("points", "status")]
    assert [[row[name] for name in ("Student ID", "Name", "Total points", *columns)] for row in rows] == [
        ['="007"', "Kim Lee", "5.5", "3.5", "handed in", "2", "handed in", "", "not started"],
        ['="008"', "Kim Lee", "0", "0", "handed in", "", "not started", "0", "handed in"],
        ['="0123"', "Zoë Öz", "1.5", "1.5", "handed in late", "", "not started", "", "not started"],
    ]
    assert {(row["Total maximum"], row["Time zone"]) for row in rows} == {("105.5", ZONE)}
    assert [round(int(row[f"{LAB}: minutes late"]) / 1440) for row in rows] == [0, 0, 2]
