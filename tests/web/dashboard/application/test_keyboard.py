"""The Application view by keyboard alone, on recorded pages."""

import json
from itertools import count

import pytest
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.machine import eventually
from tests.support.traffic.clusters import blocked_database
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.recorded_site import Feed, recorded_site, responses_of

pytestmark = [pytest.mark.django_db, pytest.mark.system]

DOCUMENT = "/clusters/demo/application.json"
POLICY, SERVICE = "object/networkpolicies.networking.k8s.io/default/deny-all", "service/default/api"
QUERIES = {"all": "", "fields": f"focus=service/*&focus=pod/*&open={SERVICE}", "traffic": "level=traffic"}
UNREACHABLE = """() => {
  const reached = new Set([document.activeElement]);
  for (const start of reached)
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
      start.focus();
      start.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      reached.add(document.activeElement);
    }
  const controls = [...document.querySelectorAll('#application .hit')];
  return controls.filter((each) => !reached.has(each)).map((each) => each.textContent);
}"""


class View:
    def __init__(self, page, responses, documents):
        self.page, self.responses, self.documents = page, responses, documents
        self.focused = page.locator(":focus")
        self.feed, self.batches, self.updates = Feed(page), count(), 0

    def show(self, name):
        """Serve a document, as after a change in the cluster."""
        self.updates += 1
        self.responses[DOCUMENT] = json.dumps(self.documents[name] | {"notes": [f"update {self.updates}"]}).encode()
        snapshot = json.loads(self.responses["/clusters/demo/snapshot.json"])
        self.page.evaluate("document.dispatchEvent(new Event('step:standing'))")

        def is_shown():  # the view requests nothing while the feed is silent
            self.feed.send({"n": next(self.batches), "at": snapshot["at"], "now": snapshot["now"]})
            return f"update {self.updates}" in self.page.locator("#application-notes").text_content()

        eventually(is_shown, every=0.2)

    def press(self, *keys):
        for key in keys:
            self.page.keyboard.press(key)

    def tab_to(self, selector):
        for _ in range(40):
            self.press("Tab")
            if self.page.locator(f"{selector}:focus").count():
                return
        pytest.fail(f"Tab does not reach {selector}")


@pytest.fixture
def view():
    world = blocked_database()
    documents = {
        name: json.loads(responses_of(world, f"application.json?{query}")[DOCUMENT]) for name, query in QUERIES.items()
    }
    panels = (f"inspect/{each}" for each in (POLICY, SERVICE, "edit/services/default/api"))
    responses = responses_of(world, "", "application.json", *panels)
    with recorded_site(responses) as origin, chromium() as browser:
        page = browser.new_page(viewport=VIEWPORTS["laptop"])
        view = View(page, responses, documents)
        page.goto(f"{origin}/clusters/demo/?level=application")
        view.feed.wait_for_connection()
        page.locator("#application-bar").get_by_role("button", name="Objects").dispatch_event("click")
        view.show("all")
        expect(page.locator(".app-card").first).to_be_visible()
        yield view


@pytest.mark.soak
def test_the_keys_reach_every_control_and_close_the_menu(view):
    view.tab_to("#menu > summary")
    view.press("Enter", "Tab")
    expect(view.page.locator("#menu[open] :focus")).to_be_visible()
    view.press("Escape")
    expect(view.page.locator("#menu:not([open]) > summary")).to_be_focused()
    for name in QUERIES:
        view.show(name)
        view.page.locator("#application-bar").focus()
        view.tab_to("#application .hit")
        assert view.page.evaluate(UNREACHABLE) == []


def test_a_row_keeps_the_focus_and_gets_it_back_from_the_editor(view):
    view.show("fields")
    row = view.page.locator(f'[data-card="{SERVICE}"] [data-row="spec.ports.0.port"]')
    row.focus()
    rows = next(card["rows"] for card in view.documents["fields"]["cards"] if card["id"] == SERVICE)
    rows.insert(0, rows[0] | {"id": "new", "tone": "bad"})
    view.show("fields")
    expect(row).to_be_focused()
    view.press("Enter")
    expect(view.page.locator("#editor .cm-content")).to_be_focused()
    expect(row).to_contain_class("is-selected")  # until then, the smaller pane can fold it away
    view.press("Escape", "Tab", "Escape")
    expect(row).to_be_focused()
    view.show("all")
    expect(view.focused).to_have_attribute("data-inspect", SERVICE)


@pytest.mark.soak
def test_a_line_keeps_the_focus_and_the_tab_stop(view):
    view.show("traffic")
    line = view.page.locator(".app-line.hit")
    line.focus()
    edges = view.documents["traffic"]["edges"]
    edges[:] = [edge for edge in edges if edge["subject"]]
    view.show("traffic")
    expect(line).to_be_focused()
    view.press("Shift+Tab")
    expect(view.page.locator("#application-graph :focus")).to_have_count(0)
    view.press("Tab", "Enter")
    expect(view.focused).to_have_text("deny-all")
    view.press("Escape")
    expect(line).to_be_focused()


@pytest.mark.soak
def test_escape_returns_to_the_view_also_if_the_card_is_gone(view):
    card = view.page.locator(f'[data-card="{SERVICE}"]')
    card.locator(".app-toggle").press("Space")
    expect(view.focused).to_have_attribute("aria-expanded", "true")
    card.locator(".head").press("Enter")
    expect(view.page.locator("#inspector h2")).to_be_focused()
    view.press("Escape")
    expect(card.locator(".head")).to_be_focused()
    view.press("Enter")
    expect(view.page.locator("#inspector h2")).to_be_focused()
    view.show("traffic")
    view.press("Escape")
    expect(view.page.locator("#application .hit:focus")).to_have_count(1)


@pytest.mark.soak
def test_each_shape_of_a_stack_opens_its_own_panel(view):
    card = next(card for card in view.documents["all"]["cards"] if card["pods"])
    card["pods"].append(card["pods"][0] | {"subject": POLICY, "title": "second"})
    view.show("all")
    shape = view.page.get_by_role("button", name="second", exact=True)
    shape.press("Enter")
    expect(view.focused).to_have_text("deny-all")
    view.press("Escape")
    expect(shape).to_be_focused()
    assert view.page.evaluate(UNREACHABLE) == []
