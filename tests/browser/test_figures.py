"""Links of play/ as live figures in the frames of another page."""

import re
from collections import Counter

import pytest
from playwright.sync_api import expect

from tests.support.axe import violations
from tests.support.browser.article import article, iframe
from tests.support.browser.tab import HAS_SAVED, LAB, Tab, host
from tests.support.machine import ROOT
from tests.support.site.play import play_folder
from tests.support.web.dashboard.fixtures import browser

__all__ = ["article", "browser", "host", "play_folder"]
pytestmark = pytest.mark.system

FIRST_STEP = "From Docker to Kubernetes"
PREVIEW_BYTES_MAX = 300_000
STORED = "async () => [Object.entries(localStorage), Object.entries(sessionStorage), await indexedDB.databases()]"
IS_TOO_WIDE = "() => frames[0].document.documentElement.scrollWidth > innerWidth"
REFUSE_LOCK_QUERIES = "LockManager.prototype.query = () => Promise.reject(new Error('as in Firefox'))"
BLOCK_SERVICE_WORKERS = "ServiceWorkerContainer.prototype.register = () => Promise.reject(new Error('denied'))"


@pytest.mark.soak
def test_a_preview_is_light_and_takes_no_focus(article, host):
    first, second = article.open(
        iframe(f"{host.url}?lang=de{LAB}", 'name="<b>Pods</b>"'), iframe(host.url + LAB, 'title="Lab"')
    )
    expect(first.outer.get_by_role("heading", name="<b>Pods</b>")).to_be_visible()
    expect(second.outer.get_by_role("heading", name="Lab: basics-pods")).to_be_visible()
    article.page.wait_for_load_state("networkidle")
    assert sum(dict(host.sent).values()) < PREVIEW_BYTES_MAX
    assert not article.page.workers
    expect(article.page.locator("input")).to_be_focused()
    assert violations(article.page, "iframe:last-of-type") == []


@pytest.mark.soak
def test_another_site_runs_two_figures_from_one_download_and_a_third_replaces_the_first(article, host):
    tab = Tab(article.page.context)
    tab.page.goto(f"{host.url}#lab=")
    tab.page.evaluate("localStorage.unpartitioned = true")
    tab.page.close()
    article.page.add_init_script(REFUSE_LOCK_QUERIES)
    first, second, third = article.open(*[iframe(host.url + LAB)] * 3)
    assert first.evaluate("localStorage.unpartitioned") is None, "the browser partitions the storage"
    stored = first.evaluate(STORED)

    first.start()
    first.outer.locator("progress").wait_for()
    second.start()
    article.page.locator("input").focus()
    first.expect_step(FIRST_STEP)
    second.expect_step(FIRST_STEP)
    expect(article.page.locator("input")).to_be_focused()
    assert article.page.evaluate("document.activeElement.localName") == "input"
    assert set(Counter(name for name, _ in host.sent if name.endswith(".bin")).values()) == {1}
    assert not first.evaluate(IS_TOO_WIDE)

    first.outer.get_by_text("This figure saves nothing").click()
    first.run("kubectl create configmap mine; kubectl get configmaps", "configmap/mine created")
    second.outer.get_by_text("This figure saves nothing").click()
    second.run("kubectl get configmap mine", "NotFound")
    assert first.evaluate(STORED) == stored

    third.start()
    first.expect_message("stopped because you started another one")
    third.expect_step(FIRST_STEP)
    second.outer.get_by_text("This figure saves nothing").click()
    second.run("echo $((6*7))", "42")
    assert len(article.page.workers) == 2


def test_a_figure_neither_reads_nor_changes_the_saved_work(article, host):
    tab = Tab(article.page.context)
    tab.page.goto(host.url + LAB)
    tab.expect_step(FIRST_STEP)
    tab.write_note()

    saved_page = iframe(tab.page.frames[1].url)
    with article.page.expect_console_message(lambda message: "frame-ancestors" in message.text):
        figure, _ = article.open(iframe(host.url + LAB), saved_page, hostname="127.0.0.1")  # so it shares the storage
    stored = figure.evaluate(STORED)
    figure.start()
    figure.expect_step(FIRST_STEP)
    figure.run("cat note; echo lost-$((6*7)) > note", "No such file")
    assert figure.evaluate(STORED) == stored

    tab.page.bring_to_front()
    tab.expect_note()
    assert not tab.page.evaluate(HAS_SAVED, "lost-42")


def test_a_figure_shows_the_text_of_its_link_before_the_start(article, host):
    manifests, bad = article.open(iframe(f"{host.url}#manifests=PGI-YTogMQ"), iframe(f"{host.url}#cluster=1.abc"))
    expect(manifests.outer.locator("pre")).to_have_text("<b>a: 1")
    bad.expect_message("incomplete or malformed")
    expect(bad.outer.locator("pre")).to_have_text("#cluster=1.abc")


def test_a_frame_that_cannot_run_the_simulator_offers_a_new_tab(article, host):
    article.page.add_init_script(f"if (origin !== 'null') {BLOCK_SERVICE_WORKERS}")
    url = host.url + LAB
    sandboxed, blocked = article.open(iframe(url, 'sandbox="allow-scripts allow-popups"'), iframe(url))
    blocked.start()
    blocked.expect_message("The figure cannot run here")
    sandboxed.expect_message("cannot run inside this page")
    for figure in (sandboxed, blocked):
        link = figure.outer.get_by_role("link", name="Open in a new tab")
        assert (link.get_attribute("href"), link.get_attribute("target")) == (url, "_blank")


@pytest.mark.soak
def test_each_recipe_of_the_guide_shows_a_preview(article, host):
    guide = (
        (ROOT / "docs/reference/embedding.md").read_text().replace("https://example.org/cluster-viz/play/", host.url)
    )
    frames = [frame.replace("data-src", "src") for frame in re.findall(r"(?s)<iframe .*?</iframe>", guide)]
    assert len(frames) == 3
    for figure in article.open(*frames):
        article.page.keyboard.press("End")  # loads the lazy frames
        figure.outer.get_by_role("button", name="Start the cluster").wait_for()
