"""An exam with two instructors, extra time, a crash and a corrected grade, from the platform's launch to its scores."""

import pytest
from playwright.sync_api import expect

from bench.restarting import kill_all
from tests.support.chromium import chromium
from tests.support.machine import Machine, eventually
from tests.support.teaching.campus.browser_steps import (
    EXAM,
    SOLUTION,
    download,
    log_in,
    open_exam_tasks,
    save,
    visit,
    work,
)
from tests.support.teaching.campus.platform import running_platform
from tests.support.teaching.classroom.buttons import press

pytestmark = pytest.mark.system


def assign_exam(owner):
    """Return the address of the class, and the exam's launch URL."""
    open_exam_tasks(owner)
    for name in ("publish-a-web-server", "service-unreachable"):
        owner.locator(f"[name=task][value={name}]").check()
    owner.get_by_label("Time limit in minutes").fill("30")
    press(owner, "Save changes")
    expect(owner.locator("#exam-plan")).to_contain_text("2 tasks in 30 minutes")
    save(owner, "Count it anyway")
    press(owner, "Staff")
    owner.get_by_label("colleague").select_option("co-teacher")
    save(owner, "Save changes")
    press(owner, "Campus")
    launch_url = owner.locator(".launch-url").inner_text()
    return owner.url.removesuffix("campus/"), launch_url


def open_grade(page, course, student):
    page.goto(f"{course}gradebook/")
    press(page, student)
    press(page, "Change the grade")


def seconds_left(page):
    return page.request.get(f"{page.url}timer").json()["seconds"]


def test_the_right_scores_reach_the_csv_and_the_platform():
    server = Machine("--no-demo", environment={"CLUSTER_VIZ_HOSTS": "class.example"})
    url = f"http://127.0.0.1:{server.port}"
    passwords = {name: server.manage("instructor", name).split()[-1] for name in ("owner", "colleague")}
    with server, running_platform(url) as platform, chromium(level="overview") as browser:
        server.manage(*platform.registration)
        owner, colleague = (log_in(browser, f"{url}/class/", *login) for login in passwords.items())
        course, launch_url = assign_exam(owner)
        first, second = (visit(browser, "about:blank") for _ in range(2))
        for number, page in enumerate((first, second), 1):
            page.goto(platform.login_url(launch_url, f"u{number}", f"Student {number}"), wait_until="commit")
            page.wait_for_url(f"{url}/me/labs/")
        open_grade(colleague, course, "Student 2")
        colleague.get_by_label("Extra minutes").fill("45")
        save(colleague, "Set the extra time")
        work(first, SOLUTION)
        work(second, SOLUTION[:1])

        kill_all(server)
        server.start()
        assert 0 < seconds_left(first) <= 30 * 60 < seconds_left(second) <= 75 * 60
        for page, points in ((first, "2"), (second, "0.5")):
            page.get_by_text("End the exam").click()
            press(page, "End and check my work")
            expect(page.locator("#results")).to_contain_text(f"{points} of 4 points", timeout=180_000)
        eventually(lambda: platform.points() == {"u1": (2, 4), "u2": (0.5, 4)})

        open_grade(colleague, course, "Student 2")
        colleague.get_by_label("Manual grade").fill("1.5")
        save(colleague, "Set the grade")
        press(owner, "Gradebook")
        totals = download(owner, "Plain CSV", "Name", "Total points", "Total maximum")
        assert totals == [("Student 1", "2", "4"), ("Student 2", "1.5", "4")]
        press(owner, EXAM)
        expect(owner.locator("tr", has_text="0.5 → 1.5")).to_contain_text("colleague")
        tasks = download(owner, "Results as CSV", "outcome", "goals_met", "points")
        assert tasks == [("passed", "1 2 3", "2"), ("skipped", "", "0"), ("partial", "1", "0.5"), ("skipped", "", "0")]
        eventually(lambda: platform.points() == {"u1": (2, 4), "u2": (1.5, 4)})
        assert "Traceback" not in server.log()
