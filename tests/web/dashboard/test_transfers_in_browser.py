"""The page uploads, downloads and fetches files for the terminal. The only allowed host is a server on loopback."""

import zipfile
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from core.web.dashboard.terminal.browser import FETCH_BYTES
from tests.support.terminal.kits.course import configmap

PATIENCE = 60_000  # milliseconds
RESPONSES = {"/a.yaml": (200, configmap("fetched")), "/moved": (302, ""), "/large": (200, "x" * (FETCH_BYTES + 1))}


@pytest.fixture
def received(machine):
    """The path and the headers of each request to the allowed host."""
    requests = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append((self.path, self.headers))
            status, body = RESPONSES[self.path]
            self.send_response_only(status)
            self.send_header("Access-Control-Allow-Origin", "*")
            self.send_header("Location", "/a.yaml")
            self.end_headers()
            with suppress(ConnectionError):
                self.wfile.write(body.encode())

    port = urlsplit(machine.environment["CLUSTER_VIZ_FETCH"].partition("=")[2]).port
    with ThreadingHTTPServer(("127.0.0.1", port), Handler) as server:
        Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield requests
        server.shutdown()


def drop(page, path):
    box, browser = page.locator("#shell").bounding_box(), page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(path)], "dragOperationsMask": 1}
    for step in ("dragEnter", "dragOver", "drop"):
        browser.send("Input.dispatchDragEvent", {"type": step, "x": box["x"] + 90, "y": box["y"] + 70, "data": data})


def test_files_go_in_and_out_and_urls_are_fetched_without_credentials(shared_stage, received, tmp_path):
    page, problems = shared_stage
    screen = page.locator("#shell .screen:visible .xterm-rows")

    def enter(text, shown):
        page.locator("#shell .screen:visible textarea").focus()
        page.keyboard.type(text)
        page.keyboard.press("Enter")
        expect(screen).to_contain_text(shown, timeout=PATIENCE)

    (folder := tmp_path / "dropped").joinpath("labs").mkdir(parents=True)
    for name in ("7", *(f"labs/{number}.yaml" for number in range(101))):  # a browser lists 100 at a time
        (folder / name).write_text(name)
    page.keyboard.press("`")
    expect(screen).to_contain_text("~$", timeout=PATIENCE)
    drop(page, folder)
    expect(screen).to_contain_text("Uploaded 102 files", timeout=PATIENCE)
    enter("cd dropped", "~/dropped$")

    (folder / "7").write_text("changed")
    page.once("dialog", lambda dialog: dialog.accept())
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Upload files").press("Enter")
    chooser.value.set_files([folder / "labs/0.yaml", folder / "7"])
    expect(screen).to_contain_text("Uploaded 2 files", timeout=PATIENCE)
    with page.expect_download() as saved:
        page.get_by_role("button", name="Download the current directory").click()
    enter("cd; rm -r dropped; echo removed $?", "removed 0")
    with zipfile.ZipFile(saved.value.path()) as archive:
        assert (archive.read("dropped/7"), archive.read("dropped/labs/100.yaml")) == (b"changed", b"labs/100.yaml")

    page.context.add_cookies([{"name": "secret", "value": "1", "url": "http://127.0.0.1/"}])
    enter("kubectl apply --dry-run=server -f https://files.test/a.yaml", "configmap/fetched created")
    assert not problems
    enter("curl -u me:word https://files.test/moved", "could not fetch")
    enter("wget -q https://files.test/large", "up to 2 MiB")
    assert [path for path, _ in received] == list(RESPONSES)
    assert not [name for _, headers in received for name in ("Cookie", "Authorization", "Referer") if name in headers]
