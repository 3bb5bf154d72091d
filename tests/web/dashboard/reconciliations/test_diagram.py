"""The diagram draws a step, and replays a write."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from django.core.management import call_command
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.web.dashboard.geometry import crossed_labels, cut_off_labels, scrolling_views
from tests.support.web.dashboard.reconciliations import Stepped, opened, record
from tests.support.web.dashboard.scenes.sheet import REDRAWN, WINDOWS

pytestmark = pytest.mark.soak

DRAWING = "[data-region=reconciliation]"


@pytest.fixture(scope="module")
def stepped(django_db_setup: None, django_db_blocker: Any) -> Stepped:
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)
        return record(6)


@pytest.fixture(scope="module")
def browser(stepped: Stepped) -> Iterator[Browser]:
    with chromium(full_frame_rate=True, level="") as started:
        yield started


def expect_messages(page: Page, *texts: str) -> None:
    expect(page.locator(".message-text")).to_have_text(list(texts))


def is_ringed(page: Page, subject: str) -> bool:
    card = page.locator(f'#picture [data-inspect="{subject}"] > rect').first
    ring = page.locator(".actor-ring")
    return all(ring.get_attribute(name) == card.get_attribute(name) for name in ("x", "y", "width"))


def test_each_step_is_drawn_and_the_button_stays_in_place(stepped: Stepped, browser: Browser) -> None:
    steps = [
        ("", ["create Deployment", "stored"]),
        ("controllers/", ["watch: Deployment added", "create ReplicaSet, …", "stored"]),
        ("controllers/", ["watch: ReplicaSet added", "create 2 Pods", "stored"]),
        ("scheduler/", ["watch: Pod added", "bind Pod", "stored"]),
    ]
    with opened(browser, stepped) as (page, feed):
        places = []
        for batch, (actor, messages) in zip(stepped.batches, steps, strict=False):
            feed.send(batch)
            expect_messages(page, *messages)
            page.evaluate(REDRAWN)
            assert not actor or is_ringed(page, actor)
            assert crossed_labels(page, "#picture") + cut_off_labels(page, DRAWING) + scrolling_views(page) == []
            assert page.locator("#reconciliation .position").evaluate("(note) => note.scrollWidth <= note.clientWidth")
            assert ": ." not in page.locator("#reconciliation-status").text_content()
            places.append(page.locator("[data-action=step]").bounding_box())
        assert places == [places[0]] * len(steps)
        expect(page.locator(".stored-object")).to_have_count(4)
        expect(page.locator(".stored-object.is-written")).to_contain_text("nodeName: worker-")
        expect(page.locator("#reconciliation-status")).to_contain_text("Scheduler. Woken by: Pod hello-")
        assert violations(page, f"#reconciliation, {DRAWING}") == []
        page.keyboard.press("Escape")
        expect(page.locator("#reconciliation")).to_be_hidden()
        expect(page.locator("#picture .member")).to_have_count(3)


def test_a_chosen_view_stays_and_a_write_is_replayed_by_keyboard(stepped: Stepped, browser: Browser) -> None:
    with opened(browser, stepped, "?level=internals") as (page, feed):
        feed.send(stepped.batches[0])
        page.locator("#follow-offer").wait_for()
        for batch in stepped.batches[1:]:
            feed.send(batch)
        expect(page.get_by_role("button", name="Show on the diagram")).to_be_visible()
        expect_messages(page)
        page.keyboard.press("Escape")
        posts = []
        page.on("request", lambda request: request.method == "POST" and posts.append(request.url))
        page.locator("#follow-offer").dispatch_event("click")
        expect_messages(page, "create Deployment", "stored")
        pods = page.locator('[data-region=nodes] [data-inspect^="pod/default/hello"]')
        expect(pods).to_have_count(0)
        for key in ("Enter", "ArrowRight", "ArrowRight"):
            page.keyboard.press(key)
        expect_messages(page, "watch: Pod added", "bind Pod", "stored")
        expect(pods).to_have_count(1)
        page.keyboard.press("ArrowLeft")
        expect(page.locator("#reconciliation")).to_contain_text("Pods: wants 2, has 0")
        expect(pods).to_have_count(0)
        page.locator('#picture [data-inspect="node/worker-1"][data-fault-verb]').press("x")
        page.get_by_role("button", name="Close").click()
        expect(pods).to_have_count(2)
        assert posts == []


def test_a_recording_replays_a_write(stepped: Stepped, browser: Browser, tmp_path: Path) -> None:
    file = tmp_path / "recording.html"
    file.write_bytes(stepped.recording)
    with browser.new_page(viewport=WINDOWS["low"], reduced_motion="reduce") as page:
        page.goto(f"{file.as_uri()}?at=21.1")
        chapter = page.locator("#story-list > li", has_text="created Deployment hello")
        chapter.get_by_role("button", name="follow", exact=True).click()
        expect_messages(page, "create Deployment", "stored")
        for _ in range(2):
            page.get_by_role("button", name="Next").click()
        expect_messages(page, "watch: ReplicaSet added", "create 2 Pods", "stored")
