"""What students and instructors do in a browser, from the login to the end of an exam."""

import csv
import io
import re
from pathlib import Path

from playwright.sync_api import expect

from tests.support.teaching.classroom.buttons import press

EXAM = "Short CKA practice exam"
SOLUTION = (
    "kubectl create deployment {app} -n {namespace} --image=nginx:1.27 --replicas={replicas}",
    "kubectl expose deployment {app} -n {namespace} --port={port} --target-port=80",
    "kubectl get service {app} -n {namespace} -o jsonpath='{{.spec.clusterIP}}' > ~/publish/address.txt",
)
TICKET = r"(?s)namespace (?P<namespace>[\w-]+).*Deployment (?P<app>[\w-]+) with (?P<replicas>\d).*port (?P<port>\d+)"


def log_in(browser, url, name, password):
    page = visit(browser, url)
    page.get_by_label("Name").fill(name)
    page.get_by_label("Password").fill(password)
    page.get_by_label("Password").press("Enter")
    page.wait_for_url(url)
    return page


def open_exam_tasks(owner):
    """Create a class with an exam, and open the page of its tasks without a selection."""
    owner.get_by_label("Class name").fill("Cloud")
    owner.get_by_label("First lab").select_option("")
    press(owner, "Open a class")
    owner.get_by_label("Activity").select_option(label=EXAM)
    press(owner, "Assign")
    press(owner, EXAM)
    press(owner, "Tasks and time limit")
    expect(owner.locator("[name=task]:checked")).not_to_have_count(0)
    press(owner, "Clear the selection")
    expect(owner.locator("[name=task]:checked")).to_have_count(0)


def save(page, button):
    press(page, button)
    expect(page.locator(".notice")).to_contain_text("saved")


def work(page, commands):
    """Start the exam, type commands in its first task, and return to its list of tasks."""
    page.locator(".works li").get_by_role("button").first.click()
    press(page, "Open task 1")
    expect(page).to_have_title("Task 1 · cluster-viz")
    expect(page.locator("#clock")).to_be_hidden()
    expect(page.locator("#ticket")).to_contain_text(re.compile(r"port \d+"), use_inner_text=True)
    values = re.search(TICKET, page.locator("#ticket").inner_text()).groupdict()
    assert not is_ticket_clipped(page)
    type_commands(page, commands, values)
    press(page, "Exam")
    page.wait_for_url("**/exams/*/")


def type_commands(page, commands, values):
    screen = page.locator("#shell .screen:visible .xterm-rows")
    expect(screen).to_contain_text("$")
    page.locator("#shell .screen:visible").click()
    page.keyboard.insert_text(" && ".join(commands).format(**values) + "; echo status=$?")
    page.keyboard.press("Enter")
    expect(screen).to_contain_text("status=0")


def is_ticket_clipped(page):
    """A low window stands in for a long specification."""
    size = page.viewport_size
    page.set_viewport_size(size | {"height": 400})
    is_clipped = page.locator("#ticket").evaluate("ticket => ticket.scrollHeight > ticket.clientHeight")
    page.set_viewport_size(size)
    return is_clipped


def download(page, button, *columns):
    with page.expect_download() as file:
        press(page, button)
    rows = csv.DictReader(io.StringIO(Path(file.value.path()).read_text("utf-8-sig")))
    return [tuple(row[column] for column in columns) for row in rows]


def visit(browser, url):
    page = browser.new_page(viewport={"width": 1280, "height": 800})
    page.route("https://**", lambda route: route.abort())  # the provider's pages name a web font
    page.goto(url)
    return page
