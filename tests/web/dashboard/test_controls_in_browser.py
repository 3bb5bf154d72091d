"""A panel's menus, Find, Skip ahead and a lesson's footer, on a real instance."""

import re
import subprocess
import sys
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine, eventually
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.geometry import VIEWPORTS

FILL_SLOTS = """
import sys
from core.simulator.jobs import launcher, protocol, queue
launcher.is_web_process = True
connections = [launcher.connect() for _ in range(queue.SLOTS)]
for each in connections:
    each.send(protocol.Request("check"))
    each.recv()
print(flush=True)
sys.stdin.read()
"""
PASTE = """(editor, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}"""


@pytest.mark.soak
def test_a_node_is_found_broken_and_followed_with_the_keyboard(open_page: Page) -> None:
    page, press = open_page, open_page.keyboard.press
    page.evaluate("document.addEventListener('cv:filter', ({ detail }) => { window.filtered = detail.subjects; })")
    top = page.locator("#stage").evaluate("(stage) => stage.offsetTop")
    press("/")
    page.keyboard.type("kind:node worker-2")
    expect(page.locator("#find a")).to_have_count(1)
    assert page.evaluate("window.filtered") == ["node/worker-2"]
    press("ArrowDown")
    press("Enter")
    expect(page.locator("#inspector h2")).to_be_focused()
    expect(page.locator("#action-bar .button")).to_have_text(["Kill", "Break", "Manage"])
    for key in ("Tab", "Tab", "Enter", "Tab", "Tab"):
        press(key)
    expect(page.get_by_role("button", name="Partition from apiserver")).to_be_focused()
    assert not violations(page)
    press("Enter")
    expect(page.get_by_role("button", name="Reconnect to apiserver")).to_be_visible()
    expect(page.locator("#break-menu > summary")).to_be_focused()

    expect(page.locator("#outlook")).to_contain_text("still reports worker-2 as Ready")
    with page.expect_response("**/do/clock/skip") as skip:
        press("s")
    assert skip.value.ok
    expect(page.locator("#outlook")).to_contain_text("the next Pod is evicted")
    expect(page.locator('#speeds [data-speed="1"]')).to_have_attribute("aria-pressed", "true")
    assert page.locator("#stage").evaluate("(stage) => stage.offsetTop") == top

    press("/")
    press("Escape")
    assert page.evaluate("window.filtered") is None
    page.get_by_role("button", name="Reconnect to apiserver").click()
    expect(page.locator("#outlook-why")).to_be_hidden()


@pytest.mark.soak
def test_a_link_that_scrolls_below_the_pointer_takes_no_highlight(page: Page) -> None:
    page.clock.install()
    page.evaluate("location.hash = 'everything/nodes'")
    link = page.locator('#inspector [data-inspect="node/worker-1"]')
    for event, is_lit in (("pointerover", False), ("pointermove", True)):
        link.dispatch_event(event)
        page.clock.run_for(1000)
        assert (page.locator("#spotlight").get_attribute("data-on") == "true") == is_lit


def test_an_incident_shows_its_cause_which_the_keyboard_can_fix(machine: Machine, open_page: Page) -> None:
    page = open_page
    expect(page.locator("#faults")).to_have_text("Healthy")
    cluster = machine.cluster(page.url.split("/")[4])
    services = f"{cluster.url}/api/v1/namespaces/default/services"
    spec = {"type": "ExternalName", "externalName": "example.com"}
    service = {"metadata": {"name": "typo"}, "spec": spec}
    cluster.session.post(services, json=service).raise_for_status()
    service["spec"] = {"selector": {"app": "wbe"}, "ports": [{"port": 80}]}
    cluster.session.put(f"{services}/typo", json=service).raise_for_status()
    expect(page.locator("#faults")).to_have_text("Incidents · 1", timeout=60_000)
    expect(page.locator("#fault-list")).to_contain_text("no ready endpoints")
    expect(page.locator(".incident-cause").first).to_contain_text("changed Service typo")
    expect(page.locator("#story-list")).to_be_hidden()
    button = page.get_by_role("button", name="Find a fix")
    button.press("Enter")
    expect(page.locator(".incident > output")).to_contain_text("A fix that works", timeout=120_000)
    duration = page.locator(".incident > .mute").first
    expect(duration).not_to_have_text(duration.inner_text())
    expect(button).to_be_focused()
    expect(page.locator(".incident > output")).to_contain_text("A fix that works")
    assert not violations(page)
    page.get_by_role("button", name="Event log").press("Enter")
    expect(page.locator("#story-list")).to_be_visible()
    page.locator("#incidents").get_by_role("button", name="Incidents · 1").press("Enter")
    page.get_by_role("button", name="Apply the fix").press("Enter")
    expect(page.locator("#faults")).to_have_text("Healthy")
    expect(page.locator(".incident").first).to_contain_text("Resolved: Service default/typo")
    expect(page.get_by_role("button", name="Event log")).to_be_focused()
    assert not violations(page)
    page.reload()
    expect(page.locator(".ended").first).to_contain_text("Resolved: Service default/typo")
    expect(page.locator(".ended").first).to_be_visible()


@pytest.mark.soak
def test_waiting_jobs_show_their_position_and_end_with_the_page(machine: Machine, page: Page) -> None:
    first = "Your simulation is number 1 in the queue."
    page.set_viewport_size({"width": 1366, "height": 650})
    site, _, name = page.url.partition("/clusters/")
    name = name.split("/")[0]
    expect(page.locator("#faults")).to_have_text("Healthy")
    cluster = machine.cluster(name)
    services = f"{cluster.url}/api/v1/namespaces/default/services"
    service = {"metadata": {"name": "queued"}, "spec": {"selector": {"app": "wbe"}, "ports": [{"port": 80}]}}
    cluster.session.post(services, json=service).raise_for_status()
    options = {"cwd": machine.cwd, "env": machine.environment, "stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen([sys.executable, "-c", FILL_SLOTS], **options) as holder:
        assert holder.stdout.readline()
        page.get_by_role("button", name="Find a fix").click(timeout=60_000)
        expect(page.get_by_text(first)).to_be_in_viewport()
        page.goto(f"{site}/glossary/")
        eventually(lambda: not page.request.get(f"{site}/job-position").text())

        page.goto(f"{site}/clusters/{name}/#predict/kill/node/worker-1")
        page.locator("#look").click()
        expect(page.locator(".looking")).to_have_text(first)

        page.goto(f"{site}/drills/service-unreachable/")
        # Locators wait for a navigation to end, so the page reports its own text.
        with page.expect_console_message(lambda message: first in message.text):
            page.evaluate("setInterval(() => console.debug(document.body.innerText), 500)")
            page.locator("form.drill-card").evaluate("(form) => setTimeout(() => form.requestSubmit())")
    page.wait_for_url("**/clusters/**", timeout=60_000)
    cluster.session.delete(f"{services}/queued").raise_for_status()


@pytest.mark.soak
def test_a_fix_shows_what_it_deletes_before_it_does(machine: Machine, page: Page) -> None:
    expect(page.locator("#faults")).to_have_text("Healthy")
    cluster = machine.cluster(page.url.split("/")[4])
    namespace = f"{cluster.url}/api/v1/namespaces/default"
    # A fix keeps a quota that was created within ten seconds of the application.
    expect(page.locator("#clock")).not_to_contain_text(re.compile("00:00:[01]"), timeout=60_000)
    quota = {"metadata": {"name": "none"}, "spec": {"hard": {"pods": "0"}}}
    cluster.session.post(f"{namespace}/resourcequotas", json=quota).raise_for_status()
    eventually(lambda: cluster.session.get(f"{namespace}/resourcequotas/none").json().get("status"))
    cluster.session.delete(f"{namespace}/pods").raise_for_status()
    expect(page.locator("#incidents")).to_contain_text("created ResourceQuota none", timeout=60_000)
    page.get_by_role("button", name="Find a fix").first.press("Enter")
    expect(page.locator(".incident-fix")).to_contain_text("Delete ResourceQuota", timeout=120_000)
    assert cluster.session.get(f"{namespace}/resourcequotas/none").status_code == 200
    with page.expect_response("**/do/apply-fix"):
        page.get_by_role("button", name="Apply the rollback").press("Enter")
    assert cluster.session.get(f"{namespace}/resourcequotas/none").status_code == 404


@pytest.mark.soak
def test_a_pasted_block_keeps_its_indentation(open_page: Page) -> None:
    open_page.evaluate("location.hash = 'apply/'")
    editor = open_page.locator("#editor .cm-content")
    editor.click()
    open_page.keyboard.press("Control+a")
    open_page.keyboard.insert_text("  - image: db\n    ")
    editor.evaluate(PASTE, "    env:\n    - name: A")
    expect(open_page.locator("#editor textarea[name=text]")).to_have_value("  - image: db\n    env:\n    - name: A")


@pytest.mark.soak
def test_goals_result_and_continue_stay_in_sight_beside_a_panel(machine: Machine, page: Page) -> None:
    page.set_viewport_size(VIEWPORTS["laptop"])
    page.goto(f"http://127.0.0.1:{machine.port}/labs/")
    page.locator('form[action$="/why-three/"] button').first.click()
    title = page.locator("#lab article h3")
    while (before := title.inner_text()) != "Lose the quorum":
        if before == "What if a second member fails?":
            expect(page.locator("#outlook")).to_be_hidden()
            page.locator("#lab [value=takes]").check()
            page.get_by_role("button", name="Save prediction").click()
            expect(page.locator("#lab-on")).to_have_text("Continue")
        go_on(page)
        expect(title).not_to_have_text(before)
    cluster = machine.cluster(urlsplit(page.url).path.split("/")[2])
    for member in ("etcd-0", "etcd-1"):
        page.evaluate(f"location.hash = 'member/{member}'")
        page.locator(f"#kill-{member}-").click()
        expect(page.locator(f"#restart-{member}-")).to_be_visible()
    cluster.kubectl("create", "configmap", "two", check=False)
    expect(page.locator("#step-footer .findings .passed")).to_have_count(2, timeout=30_000)
    for selector in (".findings", ".predictions .wrong strong", "#lab-on"):
        expect(page.locator(f"#step-footer {selector}")).to_be_in_viewport(ratio=0.95)
