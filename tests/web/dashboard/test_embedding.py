"""A share link in an iframe of another site, and the diagram as a file."""

import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit
from xml.etree import ElementTree

import pytest
from playwright.sync_api import Browser, Page, Request, expect

from core.lib.instance.public import EMBED_ORIGINS
from tests.support.chromium import chromium
from tests.support.machine import Machine
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.menus import from_menu
from tests.support.web.dashboard.recorded_site import responses_of, web_server
from tests.support.web.dashboard.scenes.dashboard import dashboard_of

PAINT = """(canvas) => {
  const context = canvas.getContext('2d');
  context.clearRect = () => {}; // or the next message would erase the square
  for (const side of ['width', 'height']) {
    const size = canvas[side];
    Object.defineProperty(canvas, side, { get: () => size, set() {} }); // so would a new layout
  }
  context.fillRect(0, 0, 9, 9);
}"""


@pytest.fixture
def browser() -> Iterator[Browser]:
    """For one test only, because the others use the database."""
    with chromium() as started:
        yield started


def test_allowed_site_shows_the_live_diagram_until_the_link_is_revoked(
    page: Page, machine: Machine, browser: Browser
) -> None:
    page.evaluate("location.hash = 'sharing/'")
    page.locator("#make-link").click()
    course_page = {"/": page.locator("#embed-code").input_value().encode()}
    allowed = machine.environment[EMBED_ORIGINS]  # localhost, which is another site than the instance's 127.0.0.1
    with (
        web_server(course_page, port=urlsplit(allowed).port or 0),
        web_server(course_page) as other_port,
        browser.new_page() as visitor,
    ):
        with visitor.expect_console_message(lambda message: "frame-ancestors" in message.text):
            visitor.goto(f"http://localhost:{other_port}/")
        frame = visitor.frame_locator("iframe")
        expect(frame.locator("#picture")).to_have_count(0)

        requests: list[Request] = []
        visitor.on("request", lambda request: requests.append(request))
        visitor.goto(allowed)
        expect(frame.locator("body")).to_have_attribute("data-level", "overview")
        frame.locator("#picture [data-inspect='member/etcd-1']").first.click()
        expect(frame.locator("#inspector h2")).to_contain_text("etcd-1")
        expect(frame.locator("[hx-post]:visible:not([inert] *)")).to_have_count(0)
        machine.cluster("demo").fault("kill", "etcd-1")
        expect(frame.locator("#picture .member.down")).to_have_count(1)
        machine.cluster("demo").fault("restart", "etcd-1")
        embedded = [request for request in requests if "/embed/" in request.url and request.response()]
        assert {request.header_value("cookie") for request in embedded} == {None}

        visitor.locator("iframe").evaluate("(frame) => { frame.style.width = '360px'; }")
        frame.locator("#levels [value=application]").click()
        frame.locator("#levels [value=components]").click()

        page.locator("#take-back").click()
        expect(frame.locator(".shut-veil")).to_be_visible()
        expect(frame.locator("#picture")).to_be_hidden()
        visitor.reload()
        expect(frame.locator("h1")).to_have_text("This link is not valid")


def saved(page: Page, extension: str, folder: Path) -> Path:
    with page.expect_download() as download:
        from_menu(page, f"Save diagram as {extension.upper()}").click()
    download.value.save_as(file := folder / download.value.suggested_filename)
    return file


@pytest.fixture
def still_page(transactional_db: None, level: str) -> Iterator[Page]:
    """A recorded cluster. The diagram of a running one can change between a save and the comparison."""
    responses = responses_of(working_world("test"), "", "application.json")
    with chromium() as browser, dashboard_of(browser, responses, f"?level={level}", VIEWPORTS["laptop"]) as dashboard:
        dashboard.show(responses)
        yield dashboard.page


@pytest.mark.soak
@pytest.mark.system
@pytest.mark.parametrize(
    ("level", "theme", "diagram"),
    [("application", "dark", "#application-graph"), ("internals", "light", "#picture")],
)
def test_saved_diagram_looks_like_the_page(
    still_page: Page, level: str, theme: str, diagram: str, tmp_path: Path
) -> None:
    still_page.emulate_media(color_scheme=theme)
    pod = still_page.locator(f"{diagram} [data-inspect^='pod/default/web-'] text").first
    expect(pod).to_be_visible()
    svg, png = saved(still_page, "svg", tmp_path), saved(still_page, "png", tmp_path)
    assert (svg.name, png.name) == (f"test-{level}.svg", f"test-{level}.png")

    root = ElementTree.parse(svg).getroot()
    assert pod.text_content() in root.itertext()
    references = set(re.findall(r'(?:href="|url\((?:&quot;)?)([^")&]+)', svg.read_text()))
    assert {each for each in references if not each.startswith("data:")} <= {
        f"#{each.get('id')}" for each in root.iter()
    }
    assert not re.search(r"var\(|oklab\(|class=", svg.read_text())
    background = root.find("{*}rect")
    assert background is not None
    assert background.get("fill") == {"light": "#f5f3ef", "dark": "#0e1115"}[theme]
    header = png.read_bytes()
    size = [2 * int(root.attrib[side]) for side in ("width", "height")]
    assert [int.from_bytes(header[at : at + 4]) for at in (16, 20)] == size


@pytest.mark.soak
@pytest.mark.system
@pytest.mark.parametrize("level", ["internals"])
def test_saved_diagram_has_the_flows_and_what_the_canvas_draws(still_page: Page, tmp_path: Path) -> None:
    flows = still_page.locator("#picture [data-flow] .mark-dots")
    expect(flows).to_have_count(4)
    still_page.locator("#overlay").evaluate(PAINT)
    diagram = ElementTree.parse(saved(still_page, "svg", tmp_path))
    dotted = {path.get("d") for path in diagram.findall(".//{*}path[@stroke-dasharray]")}
    assert {flow.get_attribute("d") for flow in flows.all()} <= dotted
    (image,) = diagram.findall("{*}image")
    assert image.attrib["{http://www.w3.org/1999/xlink}href"].startswith("data:image/png;base64,")
