"""A presenter at the whole running machine: a story opened from the home page, and told by one key."""

from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.support.machine import Machine, eventually
from tests.support.teaching.labs.presenting import DETOUR, jump, presented, type_line, wait_for_scene

PATIENCE = 60_000  # milliseconds: the first act waits until three Pods run


def test_story_goes_on_and_back_by_the_keys_of_a_remote(empty_machine: Machine, browser: Browser) -> None:
    page = browser.new_page(viewport={"width": 1280, "height": 800})
    page.goto(f"http://127.0.0.1:{empty_machine.port}/")
    page.get_by_role("link", name="Choose a demo").click()
    page.get_by_role("button", name="Start demo: Quorum lost").click()
    caption = page.locator("#caption")
    expect(page.locator("body")).to_have_attribute("data-big", "true", timeout=PATIENCE)
    expect(caption).to_contain_text("Three etcd members store", timeout=PATIENCE)
    expect(page.locator("body")).to_have_attribute("data-level", "overview")
    expect(page.locator("#highlights .highlight")).to_have_count(1)
    assert page.evaluate("said.getBoundingClientRect().bottom <= caption.getBoundingClientRect().top")
    page.keyboard.press("PageDown")
    expect(caption).to_contain_text("configmap/one created", timeout=PATIENCE)
    expect(page.locator("body")).to_have_attribute("data-level", "components")
    cluster = empty_machine.cluster("quorum")
    path = "/api/v1/namespaces/default/configmaps/one"
    assert cluster.get(path)["metadata"]["name"] == "one"
    page.reload()
    expect(caption).to_contain_text("configmap/one created", timeout=PATIENCE)
    page.keyboard.press("Space")
    expect(caption).to_contain_text("one of the two followers", timeout=PATIENCE)
    page.keyboard.press("ArrowLeft")
    expect(caption).to_contain_text("configmap/one created", timeout=PATIENCE)
    page.keyboard.press("PageUp")
    expect(caption).to_contain_text("Three etcd members store", timeout=PATIENCE)
    eventually(lambda: cluster.get(path).get("code") == 404)
    page.close()


@pytest.mark.soak
def test_detour_shows_the_changes_and_returning_undoes_them(empty_machine: Machine, browser: Browser) -> None:
    with presented(browser, empty_machine, "moving-data") as page:
        page.keyboard.press("PageDown")
        wait_for_scene(page, 2)
        type_line(page, "grep -i hostpath recipes.yaml; kubectl create deployment question --image=nginx")
        expect(page.locator("#shell")).to_contain_text("hostPath", timeout=PATIENCE)
        expect(page.locator(DETOUR)).to_contain_text("The clock is running.", timeout=PATIENCE)
        expect(page.locator("#application-graph")).to_contain_text("question", timeout=PATIENCE)
        expect(page.locator("#highlights .highlight")).to_have_count(0)
        page.evaluate("location.hash = 'node/worker-2'")
        page.locator("#inspector").get_by_role("button", name="Kill").first.click()
        expect(page.locator("body")).to_have_attribute("data-level", "overview", timeout=PATIENCE)
        page.get_by_role("button", name="Return to the script").click()
        wait_for_scene(page, 2)
        expect(page.locator("#caption")).to_contain_text("You are back in the script.")
        expect(page.locator("body")).to_have_attribute("data-level", "application")
        expect(page.locator(":is(#shell, #side):visible")).to_have_count(0)

        page.evaluate("location.hash = 'node/worker-1'")
        expect(page.locator("#inspector h2")).to_be_focused(timeout=PATIENCE)
        page.locator(".top > [data-pane-toggle=terminal]").click()
        page.locator("#shell .xterm-screen").click()
        page.keyboard.press("PageDown")
        wait_for_scene(page, 3)
        expect(page.locator(":is(#shell, #side):visible")).to_have_count(0)
        expect(page.locator("#picture")).not_to_contain_text("question")


@pytest.mark.soak
def test_command_that_writes_no_object_is_a_detour_too(empty_machine: Machine, browser: Browser) -> None:
    with presented(browser, empty_machine, "moving-data") as page:
        type_line(page, "kubectl exec deploy/recipes -- sh -c 'sleep 2; echo $((6 * 7))nd'")
        expect(page.locator(DETOUR)).to_contain_text("The clock is running.", timeout=PATIENCE)
        expect(page.locator("#shell")).to_contain_text("42nd", timeout=PATIENCE)


@pytest.mark.soak
def test_second_window_follows_and_an_idle_page_stops_polling(empty_machine: Machine, browser: Browser) -> None:
    with presented(browser, empty_machine, "node") as page:
        projector = page.context.new_page()
        projector.goto(page.url)
        jump(page, 7)
        for window in (page, projector):
            wait_for_scene(window, 7)
        page.locator('#picture .hit[data-inspect="node/worker-1"]').focus()  # as after closing its panel
        page.keyboard.press("ArrowRight")  # this scene changes nothing in the cluster
        wait_for_scene(projector, 8)

        def is_idle() -> bool:
            page.evaluate("performance.clearResourceTimings()")
            page.wait_for_timeout(2000)
            return not page.evaluate("performance.getEntries().some(({ name }) => name.endsWith('/follow'))")

        eventually(is_idle)


@pytest.mark.soak
def test_export_button_saves_a_file_or_shows_the_error(
    empty_machine: Machine, browser: Browser, tmp_path: Path
) -> None:
    script = "# Größe\n# About\n\n> cluster --members 1 --workers 1\n\n> layout terminal\n> open sharing/\n# One.\n"
    (tmp_path / "bad.txt").write_text(f"{script}\n> kubectl get pod none\n# Two.\n")
    (tmp_path / "My Talk.txt").write_text(script, encoding="utf-8-sig", newline="\r\n")
    page = browser.new_page()
    page.goto(f"http://127.0.0.1:{empty_machine.port}/demos/")
    button, status = page.locator("#own-script button", has_text="Export"), page.locator("#own-script [role=status]")
    page.get_by_label("Demo script").set_input_files(tmp_path / "bad.txt")
    button.click()
    expect(status).to_contain_text("Nothing was saved: bad.txt:10: scene 2", timeout=PATIENCE)
    page.get_by_label("Demo script").set_input_files(tmp_path / "My Talk.txt")
    with page.expect_download(timeout=PATIENCE) as download:
        button.click()
    expect(status).to_contain_text("Scene 1: an export ignores `layout`. Scene 1: the panel is left out")
    download.value.save_as(tmp_path / download.value.suggested_filename)
    page.goto((tmp_path / "my-talk.html").as_uri())
    expect(page.locator("#caption .say")).to_have_text("One.", timeout=PATIENCE)
    page.close()


@pytest.mark.soak
def test_present_button_opens_the_demo_or_shows_the_error(
    empty_machine: Machine, browser: Browser, tmp_path: Path
) -> None:
    def present(text: str) -> None:
        (tmp_path / "My Demo (2).txt").write_text(text)
        page.get_by_label("Demo script").set_input_files(tmp_path / "My Demo (2).txt")
        page.get_by_role("button", name="Present", exact=True).click(timeout=PATIENCE)

    script = "# Größe\n# About\n\n> cluster --members 1 --workers 1\n\n# One.\n"
    page = browser.new_page(viewport={"width": 1366, "height": 650})
    page.goto(f"http://127.0.0.1:{empty_machine.port}/demos/")
    present(f"{script}\n> kubectl get pod none\n# Two.\n")
    expect(page.get_by_text("my-demo-2.txt:8: scene 2")).to_be_in_viewport(timeout=PATIENCE)
    present(script)
    expect(page.locator("#caption .say")).to_have_text("One.", timeout=PATIENCE)
    page.close()
