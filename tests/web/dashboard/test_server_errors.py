"""The page tells an error of the server from a lost connection, and names the objects that cluster-viz cannot read."""

import re

import pytest
from playwright.sync_api import expect

from core.lib.kube import unreadable
from core.web.dashboard.feed.placeholders import placeholder

INTERNAL = "cluster-viz failed with an internal error"


@pytest.fixture
def blank(browser):
    page = browser.new_page(viewport={"width": 1366, "height": 650})
    yield page
    page.close()


@pytest.mark.soak
@pytest.mark.parametrize(
    ("request_path", "query", "place", "lost"),
    [
        pytest.param("snapshot.json", "", ".veil:visible", "Connection lost", id="snapshot"),
        pytest.param("application.json", "?level=application", "#application", "not responding", id="application"),
        pytest.param("inspect/node", "#node/worker-1", "#inspector", "not responding", id="panel"),
    ],
)
def test_a_server_error_is_no_lost_connection(machine, blank, request_path, query, place, lost):
    for fail, text in ((lambda route: route.fulfill(status=500), INTERNAL), (lambda route: route.abort(), lost)):
        blank.goto("about:blank")
        blank.route(re.compile(request_path), fail)
        blank.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/{query}")
        expect(blank.locator(place)).to_contain_text(text)
        blank.unroute_all()


def test_the_diagram_draws_a_placeholder_of_each_kind(machine, blank):
    def with_placeholders(route):
        snapshot = route.fetch().json()
        for resource, columns in snapshot["objects"].items():
            if columns["key"]:
                state = placeholder(resource, {"kind": "Thing", "spec": {"nodeName": "worker-1"}})
                for name in (columns.keys() | state.keys()) - {"key"}:
                    columns.setdefault(name, [None] * len(columns["key"]))[0] = state.get(name)
        route.fulfill(json=snapshot)

    problems = []
    blank.on("pageerror", lambda error: problems.append(str(error)))
    blank.route(re.compile("snapshot.json"), with_placeholders)
    blank.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/")
    expect(blank.locator("#unreadable")).to_contain_text(unreadable.EXPLANATION)
    expect(blank.locator("#unreadable")).to_be_visible()
    expect(blank.locator("#picture")).to_contain_text("worker-2")
    expect(blank.locator("#picture")).to_contain_text(unreadable.STATUS)
    expect(blank.locator("#picture")).not_to_contain_text("scaled to 0")
    assert not problems
