"""The pane in a real browser: a page that tries to get out of its frame, an outage, and the recovery."""

from collections.abc import Iterator

import pytest
import yaml
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.browsed_shop import MANIFEST
from tests.support.web.dashboard.staging import watched_page

pytestmark = pytest.mark.system

PATIENCE = 60_000  # milliseconds
PAGE = """<html lang="en"><meta http-equiv="refresh" content="0;url=/escaped"><base href="/escaped/">
<link rel="prefetch" href="/escaped"><!-- --!><img src="/escaped"> -->
<svg aria-hidden="true" width="9" height="9"><style><img src="/escaped"></style><image href="/escaped"/>
<rect fill="url(/escaped#a)" width="9" height="9"/></svg><math><mtext><mglyph><style><img src=/escaped></style></math>
<noscript><p title="</noscript><img src=/escaped>"></p></noscript>
<style>@font-face { font-family: a; src: url(/escaped) } a { font-family: a; cursor: url(/escaped), auto }</style>
<style>@import "/escaped"; h1 { color: rgb(0, 0, 128); background: url(/escaped) }</style>
<h1>Quiz</h1><script>document.querySelector('h1').remove()</script>
<img alt="" src="/escaped" onerror="location = '/escaped'">
<a href="/cart">Cart</a><form action="/escaped"><button>Send</button></form><iframe src="/escaped"></iframe>"""


def objects() -> list[dict]:
    """Return the shop's cart and its Redis, behind a page of our own that users call."""
    shop = yaml.safe_load_all(MANIFEST.read_text())
    found = {(each["kind"], each["metadata"]["name"]): each for each in shop}
    found["Service", "storefront"]["metadata"]["annotations"] = {"cluster-viz.dev/users": "20 /cart"}
    server = "server { listen 80; root /etc/nginx/conf.d; location /cart { proxy_pass http://cart/; } }"
    found["ConfigMap", "storefront"]["data"] = {"default.conf": server, "index.html": PAGE}
    return [each for (_, name), each in found.items() if name in ("storefront", "cart", "redis")]


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    """The console may only report what the frame's policy has blocked."""
    with watched_page(browser) as (page, problems):
        yield page
        assert [each for each in problems if not ("/escaped" in each and "Content Security Policy" in each)] == []


def test_a_page_is_confined_and_fails_with_its_database(page: Page, empty_machine: Machine) -> None:
    machine, requests, escaped = empty_machine, [], []
    cluster = machine.create_cluster("quiz", members=1, workers=2, profile="instant")
    created = sorted(objects(), key=lambda each: each["kind"] != "Service")
    for each in created:
        group = "apis/apps/v1" if each["kind"] == "Deployment" else "api/v1"
        cluster.post(f"/{group}/namespaces/default/{each['kind'].lower()}s", each).raise_for_status()
    eventually(lambda: len(cluster.ready_pods()) == 5)
    page.on("request", lambda request: requests.append(request.url))
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/quiz/")
    expect(page.locator("body")).to_have_attribute("data-link", "live")
    assert [url for url in requests if "/browser/" in url or "browser.css" in url] == []

    page.locator('[data-clock="speed"][data-speed="10"]').dispatch_event("click")
    pane, address = page.locator("#browser"), page.get_by_role("combobox", name="Address")
    shown, frame = pane.locator(".browser-result:visible"), pane.frame_locator("iframe:visible")
    page.get_by_role("button", name="Browser").first.press("Enter")
    expect(shown).to_contain_text("Answered by storefront-", timeout=PATIENCE)
    assert address.input_value().endswith("/cart")

    page.route("**/escaped*", lambda route: escaped.append(route.request.url))
    address.fill("storefront")
    address.press("Enter")
    expect(frame.get_by_role("heading", name="Quiz")).to_have_css("color", "rgb(0, 0, 128)")
    frame.get_by_text("Cart").click()
    frame.get_by_text("Send").click(force=True)
    expect(frame.get_by_role("heading", name="Quiz")).to_be_visible()
    assert page.frames[-1].evaluate("origin") == "null"
    expect(pane.locator('option[value="storefront/cart"][data-link]')).to_be_attached()

    cluster.kubectl("delete", "pod", "redis", "--now")
    expect(shown).to_contain_text("500 Internal Server Error", timeout=PATIENCE)
    expect(pane.get_by_role("status")).to_contain_text("Your users get this error now.")
    expect(pane.locator(".browser-caption")).to_contain_text("fail, at /cart")
    expect(pane.locator("li[data-failed]").first).to_be_visible()
    assert violations(page, "#browser") == []
    pane.get_by_role("link", name="Why?").press("Enter")
    expect(page.locator("#inspector")).to_contain_text("redis", timeout=PATIENCE)

    redis = next(each for each in created if (each["kind"], each["metadata"]["name"]) == ("Pod", "redis"))
    cluster.post("/api/v1/namespaces/default/pods", redis).raise_for_status()
    expect(frame.get_by_role("heading", name="Quiz")).to_be_visible(timeout=PATIENCE)
    assert escaped == []
    assert sum(url.endswith("/browser/load") for url in requests) == 2

    page.get_by_role("button", name="Pause the clock").click()
    expect(page.get_by_role("button", name="Resume the clock")).to_be_visible()
    address.fill("kart")
    address.press("Enter")
    pane.get_by_role("button", name="cart", exact=True).press("Enter")
    expect(shown).to_contain_text("Answered by cart on worker-")
    page.goto("about:blank")
    cluster.delete()
