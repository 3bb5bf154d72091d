"""A student changes the cluster after an exam, and the teacher reviews and corrects the grade after the due date."""

import re
import time

import pytest
from playwright.sync_api import expect

from core.teaching.classes import dates
from tests.support.chromium import chromium
from tests.support.machine import Machine, eventually
from tests.support.teaching.campus.browser_steps import (
    EXAM,
    SOLUTION,
    TICKET,
    download,
    log_in,
    open_exam_tasks,
    save,
    type_commands,
    visit,
    work,
)
from tests.support.teaching.campus.modes import Canvas, Moodle
from tests.support.teaching.campus.platform import running_platform
from tests.support.teaching.classroom.buttons import press

pytestmark = pytest.mark.system

STUDENT, REASON = "Student 1", "The ticket was unclear"


def assign_exam(teacher):
    """Return the addresses of the class and of the assignment, and the launch URL."""
    open_exam_tasks(teacher)
    teacher.locator("[name=task][value=publish-a-web-server]").check()
    teacher.get_by_label("Time limit in minutes").fill("30")
    save(teacher, "Save changes")
    assignment = teacher.url.removesuffix("tasks/")
    press(teacher, "Count it anyway")
    teacher.wait_for_url(assignment)
    course = assignment.partition("assignments/")[0]
    teacher.goto(f"{course}students/")
    teacher.get_by_text("Add one student").click()
    teacher.locator("[name=name]").fill(STUDENT)
    teacher.locator("[name=student_id]").fill("S1")
    with teacher.expect_navigation():
        press(teacher, "Add to the roster")
    press(teacher, "Campus")
    return course, assignment, teacher.locator(".launch-url").inner_text()


def make_due_now(teacher, assignment):
    """Make this minute the due minute, open the debriefs, and return the time from which work is late."""
    teacher.goto(assignment)
    zone = re.search(r"time zone (\S+)\.", teacher.locator("main").inner_text())[1]
    minute = time.time() // 60 * 60
    for field in ("due", "debriefs_open"):
        teacher.locator(f"[name={field}]").fill(dates.as_field(minute, zone))
    press(teacher, "Save changes")
    teacher.wait_for_url("**/assignments/")
    return minute + 60


def change_work(student):
    """Delete the Deployment, and replace the answer. Return the values of the ticket."""
    student.reload()
    press(student, "Debrief")
    values = re.search(TICKET, student.locator("#ticket").inner_text()).groupdict()
    student.locator(".top > [data-pane-toggle=terminal]").click()  # a debrief opens without it
    commands = "kubectl delete deployment {app} -n {namespace}", "echo afterthought > ~/publish/address.txt"
    type_commands(student, commands, values)
    expect(student.locator("#shell .screen:visible")).to_contain_text("deleted")
    return values


def review_graded_work(teacher, exam, values):
    teacher.goto(exam)
    press(teacher, "Review the work")
    review = teacher.locator(".submission")
    expect(review.locator(".findings > .passed")).to_contain_text(["The Deployment runs"])
    expect(review.locator(".findings > :not(.passed)")).to_contain_text(["The Service serves", "The file has"])
    expect(review.locator("details:has(> summary:has-text('address.txt')) > pre")).to_have_text("unknown")
    expect(review.locator(".commands")).to_contain_text("kubectl create deployment")
    expect(review).not_to_contain_text("afterthought")
    press(teacher, "All files and objects")
    namespace = teacher.locator(f"#frozen-cluster details:has(> summary:text-is('{values['namespace']}'))")
    namespace.locator("summary").click()
    namespace.locator("p:has(b:text-is('Deployment')) a").click()
    expect(teacher.locator("#frozen-cluster pre")).to_contain_text(f"replicas: {values['replicas']}")


def correct_task(teacher):
    press(teacher, "Change the grade")
    teacher.locator(".task-points summary").click()
    teacher.get_by_label("New points").fill("1.25")
    teacher.get_by_label("Reason").fill(REASON)
    save(teacher, "Change the points")
    expect(teacher.locator("tr", has_text="0.5 → 1.25")).to_contain_text(re.compile(rf"owner[\s\S]*{REASON}"))


def reopen_while_the_task_is_open(teacher, student, exam, review):
    student.goto(exam)
    press(student, "Debrief")
    expect(student.locator("#lab")).to_contain_text("The exam has ended")
    teacher.goto(review)
    press(teacher, "Change the grade")
    teacher.get_by_label("Minutes from now").fill("10")
    save(teacher, "Reopen the exam")
    timer = student.locator("#exam-timer")
    expect(timer).not_to_have_text(timer.inner_text())


@pytest.mark.soak
def test_a_correction_of_the_graded_work_arrives_everywhere_and_is_not_late():
    server = Machine("--no-demo", environment={"CLUSTER_VIZ_HOSTS": "class.example"})
    url = f"http://127.0.0.1:{server.port}"
    password = server.manage("instructor", "owner").split()[-1]
    with (
        server,
        running_platform(url, Canvas) as canvas,
        running_platform(url, Moodle) as moodle,
        chromium(level="overview") as browser,
    ):
        for platform in (canvas, moodle):
            server.manage(*platform.registration, "--student-id-claim=lis.person_sourcedid", "--student-id-is=locked")
            platform.configure(server.manage)
            platform.student_ids, platform.allowed_attempts = {"u1": "S1"}, 1
        teacher, student = log_in(browser, f"{url}/class/", "owner", password), visit(browser, "about:blank")
        course, assignment, launch_url = assign_exam(teacher)
        for platform in (canvas, moodle):
            student.goto(platform.login_url(launch_url, "u1", STUDENT), wait_until="commit")
            student.wait_for_url(f"{url}/me/labs/")
        work(student, (SOLUTION[0], "echo unknown > ~/publish/address.txt"))
        exam = student.url
        student.get_by_text("End the exam").click()
        press(student, "End and check my work")
        expect(student.locator("#results")).to_be_visible()
        canvas.due = make_due_now(teacher, assignment)
        expect(student.locator("#results")).to_contain_text("0.5 of 2 points", timeout=180_000)

        review_graded_work(teacher, exam, change_work(student))
        review = url + teacher.get_by_role("link", name="Review the work").get_attribute("href")
        eventually(lambda: canvas.points() == moodle.points() == {"u1": (0.5, 2)})
        submitted = canvas.submitted["u1"]
        eventually(lambda: time.time() > canvas.due)
        correct_task(teacher)

        for page, address, selector, points in (
            (student, exam, ".exam-headline", "1.25 of 2"),
            (student, exam, ".exam-table", "1.25/2"),
            (student, f"{url}/me/labs/", ".works li", "1.25 of 2"),
            (teacher, teacher.url, "#grade", "1.25 / 2"),
            (teacher, review, ".submission h2", "1.25 of 2"),
            (teacher, course, f"tr:has-text('{STUDENT}')", "1.25 / 2"),
            (teacher, f"{course}gradebook/", f"tr:has-text('{STUDENT}')", "1.25 / 2"),
        ):
            page.goto(address)
            expect(page.locator(selector)).to_contain_text(points)
            expect(page.locator(selector)).not_to_contain_text(re.compile(r"\b(late|overdue)\b"))
        columns = (f"{EXAM}: {name}" for name in ("points", "points by the due date", "status", "minutes late"))
        assert download(teacher, "Plain CSV", *columns) == [("1.25", "1.25", "handed in", "0")]
        teacher.goto(assignment)
        assert download(teacher, "Results as CSV", "outcome", "goals_met", "points") == [("reviewed", "1", "1.25")]
        eventually(lambda: canvas.points() == moodle.points() == {"u1": (1.25, 2)})
        assert (canvas.late(), canvas.attempts, canvas.submitted) == (set(), {"u1": 1}, {"u1": submitted})
        reopen_while_the_task_is_open(teacher, student, exam, review)
        assert "Traceback" not in server.log()
