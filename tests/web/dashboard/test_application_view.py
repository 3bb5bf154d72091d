"""The Application view in the lab *ConfigMaps and Secrets*, in a browser on a small laptop."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.machine import ClusterClient, Machine, eventually
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.geometry import cut_off_labels
from tests.support.web.dashboard.menus import from_menu

NEW_VALUE = "<b>bonjour</b>"
TEMPLATE = """
spec:
  template:
    spec:
      volumes: [{name: config, configMap: {name: settings}}]
      containers:
      - name: nginx
        env: [{name: GREETING, valueFrom: {configMapKeyRef: {name: settings, key: GREETING}}}]
        volumeMounts: [{name: config, mountPath: /config}]
"""


def next_step(page: Page) -> None:
    heading = page.locator("#lab h3").first
    title = heading.inner_text()
    go_on(page)
    expect(heading).not_to_have_text(title)


def start_lab(page: Page, machine: Machine) -> ClusterClient:
    """Go to the step that changes the ConfigMap, with a Pod that gets its key as a variable and as a file."""
    page.goto(f"http://127.0.0.1:{machine.port}/labs/")
    page.get_by_role("button", name="Start lab: ConfigMaps and Secrets").click()
    expect(page.locator(".app-card").first).to_be_visible(timeout=60_000)
    cluster = machine.cluster(page.url.split("/")[4])
    machine.control("POST", f"/{cluster.name}/clock/speed", speed=10)
    cluster.kubectl("create", "configmap", "settings", "--from-literal=GREETING=hello")
    cluster.kubectl("patch", "deployment", "app", "-p", TEMPLATE)
    eventually(lambda: ["env" in pod["spec"]["containers"][0] for pod in cluster.pods()] == [True], every=0.3)
    eventually(cluster.ready_pods, every=0.3)
    for _ in range(3):
        next_step(page)
    return cluster


@pytest.mark.soak
def test_a_learner_sees_a_stale_variable_beside_a_synced_file(
    empty_machine: Machine, browser: Browser, tmp_path: Path
) -> None:
    with browser.new_page(viewport={"width": 1366, "height": 650}, reduced_motion="reduce") as page:
        errors = list[str]()
        page.on("pageerror", lambda error: errors.append(str(error)))
        cluster = start_lab(page, empty_machine)
        key, variable, file = (
            page.locator(".app-row", has_text=text) for text in ("GREETING:", "$GREETING", "/config/GREETING")
        )
        expect(file).to_contain_text("hello")

        cluster.kubectl("patch", "configmap", "settings", "-p", "data: {GREETING: bonjour}")
        expect(page.locator("#lab article")).to_have_attribute("data-standing", "passed", timeout=60_000)
        cluster.kubectl("patch", "configmap", "settings", "-p", f"data: {{GREETING: '{NEW_VALUE}'}}")
        expect(file).to_contain_text(NEW_VALUE, timeout=60_000)
        expect(variable).to_contain_text("hello")
        expect(page.locator('.app-line[data-state="stale"]')).to_have_count(1)
        empty_machine.control("POST", f"/{cluster.name}/clock/speed", speed=1)
        page.screenshot(path=tmp_path / "lesson.png")
        assert page.locator("#application > [data-scrolls]").evaluate("(pane) => pane.clientHeight") >= 250
        assert page.locator("#shell .xterm-rows > div").count() >= 12
        assert cut_off_labels(page, "#application") == []
        assert violations(page, "#stage") == []

        page.locator("mark:visible", has_text="its old value").hover()
        rim = page.locator('#spotlight[data-on="true"] .rim')
        rim.wait_for()
        assert page.evaluate(
            """async () => {
              const { follow } = await import(new URL('spotlight.js', document.querySelector('[src*=theme]').src));
              follow();
              const outline = document.querySelector('#spotlight .rim');
              follow();
              return outline.isConnected;
            }"""
        ), "a redraw keeps an outline that has not moved"
        assert abs(rim.bounding_box()["y"] - variable.bounding_box()["y"]) < 8
        variable.press("Enter")
        expect(page.locator("#editor .cm-activeLine")).to_contain_text("name: GREETING")
        expect(page).to_have_url(re.compile("edit/deployments.apps/default/app"))
        expect(variable).to_have_class(re.compile("is-selected"))
        page.locator("#editor [data-close-editor]:not([data-inspect])").click()

        key.press("Enter")
        expect(page.locator("#editor .cm-activeLine")).to_contain_text("GREETING:")
        expect(key).to_have_class(re.compile("is-selected"))
        expect(key).to_be_in_viewport()
        page.screenshot(path=tmp_path / "editor.png")
        page.keyboard.press("Control+Home")
        expect(key).not_to_have_class(re.compile("is-selected"))
        page.locator("#editor [data-close-editor]:not([data-inspect])").click()

        with page.expect_download() as download:
            from_menu(page, "Save diagram as SVG").click()
        assert "&lt;b&gt;bonjour" in download.value.path().read_text()

        locker = page.locator('#application [data-inspect="object/secrets/default/locker"]')
        expect(locker).to_have_count(0)
        page.get_by_role("button", name="Show all", exact=True).click()
        locker.click()
        expect(page.locator("#inspector h2")).to_contain_text("locker")
        page.screenshot(path=tmp_path / "panel.png")
        page.get_by_role("button", name="Focus on the selection").click()
        expect(page.locator(".app-card")).to_have_count(1)

        page.get_by_role("button", name="Show the cluster").click()
        next_step(page)
        expect(page.locator("#picture")).to_be_visible()
        page.locator("#show-application").click()
        page.get_by_role("button", name="Focus on this step").click()
        expect(variable).to_be_visible()
        assert errors == []
