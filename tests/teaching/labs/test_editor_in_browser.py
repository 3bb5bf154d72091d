"""The one editor of a lab with `editor: nano`, on a small laptop."""

import shutil
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine
from tests.support.web.dashboard.panes import expect_panes

CARD = """\
title: Editing
about: Edit YAML.
minutes: 5
concepts: [manifest]
members: 1
workers: 1
level: application
editor: nano
release: 0.5.0
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {color: red}}
"""
LESSON = """\
---
kind: explain
title: Terminal
layout: terminal
edit_at: "color:"
---
Edit a file.

---
kind: make
title: Probe
edit_at: "image:"
manifest: |
  # A Pod with one image: nginx
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    containers:
    - name: web
      image: nginx
wants: [{say: The Pod exists., that: "objects.pods.exists(p, p.metadata.name == 'web')"}]
---
Add a probe.

---
kind: act
title: Save
layout: terminal
wants: [{say: The file lists the nodes., file: nodes.txt, contains: worker-1}]
---
Save a file.
""".replace("  spec:", "  #\n" * 30 + "  spec:")
PATIENCE = 60_000


@pytest.fixture
def page(empty_machine: Machine, browser: Browser, locale: str) -> Iterator[Page]:
    folder = empty_machine.data / "labs" / "upload" / "editing"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "lab.yaml").write_text(CARD)
    (folder / "lesson.md").write_text(LESSON)
    errors: list[Exception] = []
    with browser.new_page(viewport={"width": 1366, "height": 650}, locale=locale, reduced_motion="reduce") as opened:
        opened.on("pageerror", lambda error: errors.append(error))
        opened.goto(f"http://127.0.0.1:{empty_machine.port}/labs/")
        opened.locator("form[action$='/editing/'] button").first.click()
        expect(opened.locator("#shell .xterm-rows")).to_contain_text("~$", timeout=PATIENCE)
        yield opened
    empty_machine.delete_clusters()
    shutil.rmtree(folder.parent)
    assert not errors


def expect_room(page: Page) -> None:
    expect_panes(page, "lesson", "diagram", "editor")
    assert page.locator("#diagram").evaluate("(pane) => pane.offsetWidth") >= 545  # a Service beside its Pods
    scroller = page.locator("#editor .cm-scroller:visible")
    assert scroller.evaluate("(box) => box.clientHeight / box.querySelector('.cm-line').offsetHeight") >= 17


@pytest.mark.parametrize("locale", ["en"])
def test_a_draft_can_be_saved_after_a_reload(page: Page) -> None:
    screen, text = page.locator("#shell .xterm-rows"), page.locator("#file-editor .cm-content")

    def save_after_reload(draft: str) -> None:
        page.reload()
        expect(text).to_contain_text(draft, timeout=PATIENCE)
        expect_room(page)
        page.get_by_role("button", name="Save and close").click()
        expect_panes(page, "lesson", "diagram", "terminal")

    screen.click(force=True)
    page.keyboard.type("mkdir -p 'a b'; cd 'a b'; nano a.yaml\n")
    expect(text).to_be_focused(timeout=PATIENCE)
    page.keyboard.type("a:\nb: draft")
    save_after_reload("draft")

    page.keyboard.type("kubectl edit cm settings\n")
    expect(page.get_by_text("A real kubectl starts vi")).to_be_visible(timeout=PATIENCE)
    page.keyboard.type("dish\n size: big")
    expect(page.locator("#file-editor")).to_contain_text("wrong indentation: size belongs under data")
    expect_room(page)
    page.keyboard.press("Control+Enter")
    expect(text).to_contain_text("The edited file had a syntax error", timeout=PATIENCE)
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Control+k")
    save_after_reload("reddish")
    page.keyboard.type("tr ' ' . < a.yaml; kubectl get cm settings -o jsonpath='<{.data.color}>'\n")
    expect(screen).to_contain_text("..b:.draft<reddish>", timeout=PATIENCE)

    page.keyboard.type("EDITOR=vi kubectl edit cm settings\n")
    expect(page.locator("#file-editor")).to_contain_text(":q!", timeout=PATIENCE)


@pytest.mark.soak
@pytest.mark.parametrize("locale", ["de"])  # its texts are longer
def test_a_make_step_shows_its_manifest_and_each_result_once(page: Page) -> None:
    editor, text = page.locator("#manifest-editor"), page.locator("#manifest-editor .cm-content")
    page.locator("#lab-on").click()
    expect(editor.locator(".cm-activeLine")).to_have_text("image: nginx", timeout=PATIENCE)
    expect(editor.locator(".cm-activeLine")).to_be_in_viewport()
    expect(page.locator("#lab")).not_to_contain_text("apiVersion")
    page.context.grant_permissions(["clipboard-write"])
    page.evaluate("(text) => navigator.clipboard.writeText(text)", "  readinessProbe:\n    httpGet: {port: 80}")
    text.press("Control+v")
    page.reload()
    text.press("Control+o")
    expect(editor.locator(".faults")).to_contain_text("Zeilen 40 bis 41 um 2 Leerzeichen nach rechts", timeout=PATIENCE)
    expect(editor.locator(".faults")).to_be_in_viewport(ratio=1)
    expect(text.get_by_text("httpGet")).to_be_in_viewport(ratio=1)
    assert editor.inner_text().count("falsche Einrückung") == 1
    expect_room(page)

    page.evaluate("(text) => navigator.clipboard.writeText(text)", "kind: Pod\nspec: {}")
    text.press("Control+a")
    text.press("Control+v")
    expect(text).to_have_text("kind: Podspec: {}")

    editor.locator("[data-afresh]").click()
    editor.locator("[data-main]").click()
    expect(editor.locator(".why.api")).to_contain_text("pod/web")
    assert editor.inner_text().count("pod/web") == 1
    expect_room(page)
    page.locator(".top > [data-pane-toggle=terminal]").click()
    expect_panes(page, "lesson", "diagram", "terminal")
    page.locator("[data-manifest]").click()
    expect(text).to_contain_text("image: nginx")


@pytest.mark.soak
@pytest.mark.parametrize("locale", ["en"])
def test_the_end_of_a_command_refreshes_a_file_goal(page: Page) -> None:
    page.route_web_socket(
        lambda url: "workstation" not in url, lambda _: None
    )  # without a feed, the page does not poll
    for title in ("Probe", "Save"):
        page.locator("#lab-on").click()
        expect(page.locator("#lab h3")).to_have_text(title)
    page.reload()
    expect(page.locator("#shell .xterm-rows")).to_contain_text("~$", timeout=PATIENCE)
    page.locator("#shell .xterm-rows").click(force=True)
    page.keyboard.type("kubectl get nodes > nodes.txt\n")
    expect(page.locator("#lab article")).to_have_attribute("data-standing", "passed", timeout=PATIENCE)
