"""The outer page. Each start of Python takes seconds, so a test follows one visitor through related cases."""

import json
import re
import zipfile
from base64 import urlsafe_b64encode
from hashlib import sha256

import pytest
from playwright.sync_api import expect

from tests.support.browser.tab import LAB, START_MS, Tab, host, tab
from tests.support.site.play import play_folder
from tests.support.soak import in_soak
from tests.support.web.dashboard.fixtures import browser
from tools.site.play.manifest import encode_manifest

__all__ = ["browser", "host", "play_folder", "tab"]
pytestmark = pytest.mark.system

FIRST_STEP = "From Docker to Kubernetes"
MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: linked}\ndata: {text: '<img src=x> Grüße'}\n"
APPLICATION = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
"""
MANUAL_WATCHDOG = """if (window === top) {
  const set = setInterval;
  window.setInterval = (run, ms) => {
    if (ms !== 1000) return set(run, ms);
    window.passSeconds = (count, value = false) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      while (count--) run();
      return document.getElementById('notice').textContent;
    };
  };
}"""
WITHHOLD_SHELL = """{
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (message, ...rest) {
    if (!message.head?.url?.includes('/workstation/')) post.call(this, message, ...rest);
  };
}"""
WATCH_SOCKETS = """(site) => {
  new BroadcastChannel(site).onmessage = ({ data }) => (window.hasClosed ||= data.head.type === 'websocket.disconnect');
}"""
ASKS = "() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))"
FILL_STORAGE = """() => {
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (value, key) {
    put.call(this, value, key);
    if (['latest', 'patch'].includes(key) && !window.hasSpace) this.transaction.abort();
  };
}"""


def manifests_link(data: bytes) -> str:
    return f"#manifests={urlsafe_b64encode(data).decode().rstrip('=')}"


def start_with_note(tab: Tab) -> None:
    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.frame.locator("#lab-on").click()
    tab.expect_step("Run a Pod")
    tab.write_note()


@pytest.mark.parametrize(
    ("link", "message"),
    [
        in_soak("#lab=", "incomplete or malformed"),
        ("#lab=<b>", "incomplete or malformed"),
        ("#/../../other", "incomplete or malformed"),
        in_soak("#manifests=a", "incomplete or malformed"),
        in_soak(manifests_link(b"\xff"), "incomplete or malformed"),
        pytest.param(manifests_link(b"#" * (32 * 1024 + 1)), "exceed 32 KiB", id="oversized"),
        in_soak("?lang=de#unknown", "unvollständig"),
    ],
)
def test_a_bad_link_is_refused_before_the_download(tab, host, link, message):
    tab.page.goto(link)
    tab.expect_message(message)
    expect(tab.page.locator("pre")).not_to_be_empty()
    assert not [name for name, _ in host.sent if name.startswith("pyodide/") or name.endswith(".bin")]


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("delete Navigator.prototype.serviceWorker", "The simulator cannot run here"),
        ("indexedDB.open = () => { throw new DOMException('denied', 'SecurityError'); }", "Storage is blocked"),
    ],
)
def test_a_browser_that_lacks_something_gets_a_message(tab, script, message):
    tab.page.add_init_script(script)
    tab.page.goto(LAB)
    tab.expect_message(message)


@pytest.mark.soak
def test_manifests_from_a_link_can_be_applied_exported_and_imported(tab, host, tmp_path):
    tab.page.goto(manifests_link(MANIFEST.encode()))
    expect(tab.page.locator("pre")).to_have_text(MANIFEST)
    assert not tab.page.workers
    tab.press("Apply to a new cluster")
    tab.frame.locator('body[data-link="live"]').wait_for()
    expect(tab.page).to_have_url(re.compile(r"#cluster=1\."))

    tab.page.evaluate(WATCH_SOCKETS, host.url)
    tab.frame.locator("a.brand").click()
    tab.page.wait_for_function("window.hasClosed")
    with tab.page.expect_download() as download:
        tab.frame.get_by_label("Export link as a file").click()
    assert download.value.suggested_filename.endswith(".cvz")
    download.value.save_as(tmp_path / "copy.cvz")
    tab.frame.locator("#choose-files").set_input_files(tmp_path / "copy.cvz")
    tab.frame.locator('body[data-link="live"]').wait_for()
    tab.run("kubectl get configmap linked -o jsonpath={.data.text}; echo", "Grüße")


@pytest.mark.soak
def test_the_address_and_the_history_follow_the_frame(tab, host):
    tab.page.goto("?lang=de#/labs/")
    tab.frame.get_by_role("link", name="Glossar", exact=True).first.click()
    expect(tab.page).to_have_url(f"{host.url}#/glossary/")
    tab.page.evaluate("history.back()")
    expect(tab.page).to_have_url(f"{host.url}#/labs/")
    tab.page.evaluate("history.forward()")
    expect(tab.page).to_have_url(f"{host.url}#/glossary/")

    with tab.page.expect_event("load"):
        tab.page.context.new_cdp_session(tab.page).send("Page.reload", {"ignoreCache": True})
    tab.frame.get_by_role("heading", name="Glossar", exact=True).wait_for()
    tab.page.evaluate("history.back()")
    expect(tab.page).to_have_url(f"{host.url}#/labs/")
    tab.frame.locator('form[action$="/basics-pods/"]').first.wait_for()


@pytest.mark.soak
def test_the_address_bar_works_in_another_browser_and_a_reload_resumes(tab, host, browser):
    tab.page.goto("#start=welcome")
    expect(tab.frame.locator("#tries li")).to_have_count(1, timeout=START_MS)
    tab.frame.locator('body[data-link="live"]').wait_for()
    tab.write_note()
    expect(tab.page).to_have_url(f"{host.url}#check=d772&start=welcome")
    tab.page.reload()
    tab.expect_note()

    tab.page.evaluate("() => { history.replaceState({ path: '/clusters/deleted/' }, ''); location.reload(); }")
    tab.page.wait_for_function("history.state?.path.startsWith('/clusters/welcome-2/')")

    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.page.wait_for_function("history.state?.path.startsWith('/clusters/basics-pods/')")
    address = tab.page.url
    tab.page.close()
    with browser.new_context() as context:
        other = Tab(context)
        other.page.goto(address)
        other.expect_step(FIRST_STEP)


@pytest.mark.parametrize("has_other_site", [False, in_soak(True)], ids=["one site", "two sites"])
def test_one_tab_of_each_site_owns_the_work(tab, host, has_other_site):
    start_with_note(tab)
    second = Tab(tab.page.context)
    if has_other_site:
        second.page.goto(host.url.replace("my%20course", "other") + LAB)
        second.expect_step(FIRST_STEP)

    second.page.goto(LAB)
    second.press("Continue here")
    tab.expect_message("open in another tab")
    second.expect_note()

    tab.page.goto(second.page.frames[1].url)  # as a link with target=_blank does
    tab.page.locator('body[data-link="live"]').wait_for()
    second.page.close()
    tab.expect_note()


def test_no_action_is_lost_without_a_warning(tab):
    start_with_note(tab)
    check_that_a_reload_does_not_ask_after_a_save(tab)
    check_that_a_command_ends_only_after_its_save(tab)
    check_that_you_can_continue_without_saving(tab)
    check_that_a_reload_asks_while_a_command_waits_for_the_worker(tab)


def check_that_a_reload_does_not_ask_after_a_save(tab):
    tab.page.wait_for_function(f"() => !({ASKS})()")
    for _ in range(2):
        tab.page.wait_for_event("response", lambda response: "/lab/step" in response.url)
        tab.page.wait_for_timeout(500)
        assert not tab.page.evaluate(ASKS), "the page's polling is no action"


def check_that_a_command_ends_only_after_its_save(tab):
    message = tab.page.locator("#unsaved")
    tab.page.evaluate(FILL_STORAGE)
    tab.enter("kubectl create configmap tea")
    expect(message).to_contain_text("Your work is not being saved", timeout=START_MS)
    assert tab.page.evaluate(ASKS)
    with tab.page.expect_download() as download:
        tab.press("Export all work")
    assert b"configmaps/default/tea" in download.value.path().read_bytes()
    assert "created" not in tab.screen.inner_text()
    tab.page.evaluate("window.hasSpace = true")
    tab.press("Try again")
    expect(tab.screen).to_contain_text("configmap/tea created", timeout=START_MS)
    expect(message).to_be_hidden()


def check_that_you_can_continue_without_saving(tab):
    message = tab.page.locator("#unsaved")
    tab.page.evaluate("window.hasSpace = false")
    tab.enter("rm note")
    tab.press("Continue without saving")
    tab.run("echo $((6*7))", "42")
    expect(message).to_contain_text("Your work is not being saved")
    tab.page.evaluate("window.hasSpace = true")
    tab.run("true")
    expect(message).to_be_hidden(timeout=START_MS)


def check_that_a_reload_asks_while_a_command_waits_for_the_worker(tab):
    tab.page.wait_for_function(f"() => !({ASKS})()")
    tab.page.evaluate("() => { Worker.prototype.postMessage = (message) => (window.withheld += message.head.text); }")
    tab.page.keyboard.type("rm note\n")
    tab.page.wait_for_function("window.withheld?.includes('rm note')")
    assert tab.page.evaluate(ASKS)


def test_a_reload_asks_first_while_a_command_waits_for_the_first_prompt(tab):
    tab.page.add_init_script(WITHHOLD_SHELL)
    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.frame.locator('#pane-bar [data-pane-open="terminal"]').dispatch_event("click")
    terminal = tab.frame.locator("#shell .xterm:visible textarea")
    terminal.focus()
    assert not tab.page.frames[1].evaluate(ASKS)
    tab.page.keyboard.type("touch note\n")
    assert tab.page.frames[1].evaluate(ASKS)


def test_a_new_build_keeps_the_work_and_the_unchanged_files_even_if_its_download_breaks(tab, host):
    start_with_note(tab)
    manifest = json.loads((host.folder / "manifest.json").read_bytes())
    script = (host.folder / "socket.js").read_bytes() + b"window.isNew = true;"
    next(entry for entry in manifest["assets"] if entry["name"] == "socket.js")["sha256"] = sha256(script).hexdigest()
    del manifest["build"]
    host.replaced = {"manifest.json": encode_manifest(manifest), "socket.js": script[:-5]}
    tab.page.reload()
    tab.expect_message("socket.js: wrong checksum")

    host.replaced["socket.js"] = script
    host.compresses = True
    host.sent.clear()
    tab.press("Try again")
    tab.expect_note()
    assert tab.page.frames[1].evaluate("window.isNew")
    assert not [name for name, _ in host.sent if name.startswith(("memory-", "files-", "runtime-", "pyodide/"))]


def test_failures_of_the_storage_the_worker_and_the_save_keep_the_work(tab):
    tab.page.add_init_script(MANUAL_WATCHDOG)
    start_with_note(tab)
    assert tab.page.evaluate("passSeconds(1000, true)") == ""
    assert "busy" in tab.page.evaluate("passSeconds(20)")
    expect(tab.page.locator("#notice")).to_be_hidden()

    tab.page.evaluate(FILL_STORAGE)
    tab.enter("rm note")
    tab.expect_message("Your work is not being saved")
    tab.page.workers[0].evaluate("setTimeout(() => { for (;;); })")
    tab.page.evaluate("passSeconds(120)")
    tab.expect_message("restarted from the last save")
    tab.expect_note()

    tab.page.workers[-1].evaluate("() => { self.clearTimeout = () => { throw new RangeError('stack overflow'); }; }")
    tab.expect_message("The simulator has stopped again")

    tab.page.evaluate("async () => (await import('./storage.js')).writeSave(new TextEncoder().encode('damaged'))")
    tab.press("Try again")
    tab.expect_message("Your saved work cannot be opened")
    with tab.page.expect_download() as download:
        tab.press("Download the save")
    assert download.value.path().read_bytes() == b"damaged"
    tab.press("Use the previous save")
    tab.frame.locator("a.brand").wait_for()
    tab.page.goto(LAB)
    tab.expect_note()


@pytest.mark.soak
def test_links_open_a_drill_with_its_check_and_a_demo(tab):
    tab.page.goto("#drill=service-unreachable")
    tab.frame.locator("#drill-check").click()
    tab.frame.locator("#lab .findings .wrong").first.wait_for()
    assert len(tab.page.workers) <= 2
    tab.page.goto("#demo=node")
    tab.frame.locator('body.showing[data-link="live"]').wait_for()
    expect(tab.page).to_have_url(re.compile(r"#check=\w+&demo=node&scene=1$"))


@pytest.mark.soak
def test_gaps_steps_a_replay_an_open_node_and_find_work(tab):
    tab.page.add_init_script("try { localStorage['cluster-viz.level'] = 'components'; } catch {}")
    tab.page.goto(manifests_link(APPLICATION.encode()))
    tab.press("Apply to a new cluster")
    frame = tab.frame
    row, caption = frame.locator(".workload-row", has_text="web").first, frame.locator("#reconciliation")
    row.wait_for()
    tab.run("kubectl rollout status deployment web", "successfully rolled out")
    frame.locator("#diagram").press("Space")
    frame.get_by_role("button", name="Resume").first.wait_for()
    frame.get_by_role("button", name="Scale web up").click()
    expect(row).to_contain_text("wants 2, has 1", timeout=START_MS)
    frame.locator("#diagram").press(".")
    expect(caption).to_contain_text("replicas: 1 → 2", timeout=START_MS)
    expect(frame.locator(".message-text").first).to_have_text("watch: Deployment modified")
    caption.get_by_role("button", name="Close").click()

    frame.locator("#story-list").get_by_role("button", name="follow", exact=True).first.dispatch_event("click")
    frame.locator("#inspector [data-follow]").first.click()
    expect(caption).to_contain_text("Replay 1 of", timeout=START_MS)
    caption.get_by_role("button", name="Close").click()

    frame.locator("#diagram").press("/")
    tab.page.keyboard.type("admission")
    tab.page.keyboard.press("Enter")
    expect(frame.locator("[data-section=admission]")).to_be_focused(timeout=START_MS)

    tab.page.goto("#/clusters/link/?parts=node/worker-1")
    expect(frame.locator("#part .node-kernel")).to_contain_text("Service web", timeout=START_MS)
    expect(frame.locator("#part .open-node")).to_have_css("display", "grid")


@pytest.mark.soak
def test_a_resilience_report_runs_to_its_end(tab):
    tab.page.goto("#/resilience/")
    tab.frame.locator('[name="skip-advice"]').evaluate("(box) => { box.checked = true; }")
    with tab.page.expect_file_chooser() as chooser:
        tab.frame.locator('button[data-choose="files"]').click()
    chooser.value.set_files({"name": "app.yaml", "mimeType": "text/yaml", "buffer": APPLICATION.encode()})
    tab.frame.locator("#report-actions").wait_for(timeout=5 * START_MS)
    expect(tab.frame.get_by_role("link", name="Save as HTML")).to_be_visible()
    tab.frame.get_by_role("button", name="Open as a cluster").click()
    expect(tab.frame.locator("#assumptions")).to_contain_text("to Service web", timeout=START_MS)


@pytest.mark.soak
def test_a_zip_opens_as_a_cluster_after_a_refused_text(tab, tmp_path):
    with zipfile.ZipFile(tmp_path / "shop.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("shop/app.yaml", APPLICATION.replace("nginx:1.27", "shop:dev"))
        archive.writestr("shop/secret.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: b}}")
    tab.page.goto("#/")
    tab.frame.locator("#pasted").fill("kind: [", timeout=START_MS)
    tab.frame.get_by_role("button", name="Open the pasted text").click()
    expect(tab.frame.locator("#upload-error")).to_contain_text("pasted.yaml", timeout=START_MS)
    expect(tab.frame.locator("#pasted")).to_have_value("kind: [")
    tab.frame.locator("#choose-files").set_input_files(tmp_path / "shop.zip")
    expect(tab.frame.locator("#assumptions")).to_contain_text("shop:dev", timeout=START_MS)
    tab.frame.locator('body[data-link="live"]').wait_for()
    users = tab.frame.locator("#assumptions li:has(form)")
    users.get_by_role("button", name="Change").click()
    users.get_by_role("spinbutton").first.fill("37")
    users.get_by_role("button", name="Save").click()
    expect(users.locator("p")).to_contain_text("37")


def test_a_broken_cache_is_replaced_and_a_visitor_can_start_again(tab):
    tab.page.goto("#/glossary/")
    tab.frame.locator("a.brand").wait_for()
    tab.page.evaluate("""async () => {
      const { SITE, writeSave } = await import('./storage.js');
      await (await caches.open(SITE)).put('pyodide/pyodide.asm.wasm', new Response('broken'));
      dispatchEvent(new Event('pagehide'));
      await writeSave(new Uint8Array(9));
    }""")
    tab.page.reload()
    tab.expect_message("The simulator could not be loaded")
    tab.press("Try again")
    tab.page.once("dialog", lambda dialog: dialog.accept())
    tab.press("Start again")
    tab.frame.get_by_role("heading", name="Open your application").wait_for()
