"""In each scene, the diagram shows what is broken and who suffers, and all of it can be read without scrolling."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

import pytest
from playwright.sync_api import Page, expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.soak import sweep
from tests.support.web.dashboard.geometry import crossed_labels, cut_off_labels, out_of_sight
from tests.support.web.dashboard.recorded_site import Responses
from tests.support.web.dashboard.scenes.clusters import LONGEST_NAME
from tests.support.web.dashboard.scenes.sheet import SCENES, WINDOWS, opened, record, resize

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
CHECKED = ["lost-node"]


@cache
def recorded(name: str) -> Responses:
    return record([name])[name]


@contextmanager
def showing(name: str) -> Iterator[Page]:
    """Open a scene in the browser of a new visitor."""
    responses = recorded(name)
    with chromium(full_frame_rate=True, level="") as browser, opened(browser, SCENES[name], responses) as page:
        yield page


def failing_subjects(responses: Responses) -> list[str]:
    """Return the members, nodes, Pods and Services that fail according to the snapshot."""
    snapshot = json.loads(responses["/clusters/test/snapshot.json"])
    status, pods, nodes = snapshot["status"], snapshot["objects"]["pods"], snapshot["objects"]["nodes"]
    stopped = {row["name"] for row in status["components"] if row["state"] != "running"}
    found = [f"member/{row['name']}" for row in status["etcd"]["members"] if row["state"] != "running"]
    for name, word in zip(nodes["key"], nodes["word"], strict=True):
        if word != "Ready" or f"node/{name}" in stopped:
            found.append(f"node/{name}")
    for key, node, warn_at in zip(pods["key"], pods["node"], pods["warn_at"], strict=True):
        if warn_at is not None or f"node/{node}" in stopped:
            found.append(f"pod/{key}")
    for entry in snapshot["traffic"][-3:]:
        found += [f"service/{service}" for _, service, _, outcome, _ in entry["paths"] if outcome != "success"]
    return found


def set_filter(page: Page, subjects: list[str] | None) -> None:
    page.evaluate("(detail) => document.dispatchEvent(new CustomEvent('cv:filter', {detail}))", {"subjects": subjects})


@pytest.mark.parametrize("name", sweep(SCENES, CHECKED))
def test_scene_shows_its_failure_and_can_be_read(name: str) -> None:
    failing = failing_subjects(recorded(name))
    assert failing
    with showing(name) as page:
        for size in WINDOWS:
            resize(page, size)
            for subject, text in SCENES[name].shows.items():
                cards = "#part [data-contains" if SCENES[name].part else "#picture [data-inspect"
                expect(page.locator(f'{cards}^="{subject}"]', has_text=text).first).to_be_visible()
            expect(page.locator("#drawing:not([data-overflows])")).to_be_visible()
            problems = cut_off_labels(page, "#drawing") + crossed_labels(page, "#drawing") + out_of_sight(page, failing)
            assert [text for text in problems if not (LONGEST_NAME[:16] in text and "is truncated" in text)] == [], size
            if name == "lost-zone":
                expect(page.locator("#picture .pod[data-inspect]")).to_have_count(30)
                expect(page.locator("#picture .part")).to_have_count(18)
        if SCENES[name].part:
            expect_mechanism_in_a_low_window(page, name)


def expect_mechanism_in_a_low_window(page: Page, name: str) -> None:
    resize(page, "low")
    for subject in ("etcd/", "apiserver/", "scheduler/", "controllers/", "node/worker-1"):
        expect(page.locator(f'#picture [data-inspect="{subject}"]').first).to_be_in_viewport()
    for subject, text in SCENES[name].shows.items():
        expect(page.locator(f'#part [data-contains^="{subject}"]', has_text=text).first).to_be_in_viewport(ratio=1)
    assert violations(page, "#stage") == []


@pytest.mark.soak
def test_parts_open_and_close_by_keyboard() -> None:
    with showing("open-node") as page:
        page.keyboard.press("Escape")
        page.get_by_role("button", name="Expand etcd").press("Enter")
        expect(page.locator("#picture .lane")).to_have_count(3)
        expect(page.get_by_role("button", name="Collapse etcd")).to_be_focused()
        assert "?parts=etcd" in page.url
        page.keyboard.press("Enter")
        expect(page.locator("#picture .lane")).to_have_count(0)

        page.locator("#menu > summary").press("Enter")
        page.locator("#parts-menu > summary").press("Enter")
        assert violations(page, "#stage, #parts-menu") == []
        page.locator("#parts-menu").get_by_role("button", name="worker-1").press("Enter")
        expect(page.locator("#part")).to_contain_text("readinessProbe")
        expect(page.locator("#part .mark-tick").first).to_be_visible()
        expect(page.locator("#part-close")).to_be_focused()


@pytest.mark.soak
def test_etcd_stays_closed_for_an_election_and_can_replay_it() -> None:
    with showing("election") as page:
        expect(page.locator("#picture .lane")).to_have_count(0)
        page.get_by_role("button", name="Expand etcd").click()
        page.get_by_role("button", name="Replay slowly").click()
        expect(page.locator("#was")).to_be_visible()
        expect(page.locator('#replay [data-speed="0.25"]')).to_have_attribute("aria-pressed", "true")


@pytest.mark.soak
def test_folded_objects_appear_for_the_keyboard_a_filter_and_a_link() -> None:
    with showing("many-objects") as page:
        assert violations(page, "#drawing") == []
        group = page.locator('[data-folds="node/worker-1"]')
        subject = str(group.get_attribute("data-contains")).split()[0]
        pod = page.locator(f'#picture [data-inspect="{subject}"]')
        group.press("Enter")
        expect(pod).to_be_visible()
        page.keyboard.press("Enter")
        expect(pod).to_have_count(0)

        set_filter(page, [subject, "service/default/tenant-9"])
        expect(page.locator("#picture [data-match]")).to_contain_text([subject[-5:], "tenant-9"])
        expect(group).not_to_have_css("opacity", "1")
        set_filter(page, None)
        expect(pod).to_have_count(0)
        expect(group).to_have_css("opacity", "1")

        expect(page.locator(".wire.endpoint")).to_have_count(0)
        page.evaluate("(subject) => { location.hash = subject; }", subject)
        expect(pod).to_contain_class("open")
        expect(page.locator(".wire.endpoint").first).to_be_attached()


@pytest.mark.soak
def test_pointing_at_a_node_offers_its_action_and_dims_nothing() -> None:
    with showing("lost-node") as page:
        page.locator('#picture [data-inspect="node/worker-2"]').hover()
        expect(page.locator("#spotlight")).to_have_attribute("data-on", "true")
        expect(page.locator("#spotlight .veiled")).to_be_hidden()
        with page.expect_request("**/do/fault") as sent:
            page.get_by_role("button", name="Restart node/worker-2").click()
        assert "verb=restart&target=node%2Fworker-2" in str(sent.value.post_data)
        expect(page.locator("#send-fault")).not_to_have_attribute("aria-busy", "true")
        page.locator('#picture [data-inspect="member/etcd-1"]').focus()
        page.locator('#picture [data-inspect="node/worker-1"]').hover()
        with page.expect_request("**/do/fault") as sent:
            page.keyboard.press("x")
        assert "verb=kill&target=etcd-1" in str(sent.value.post_data)
        expect(page.locator("#send-fault")).not_to_have_attribute("aria-busy", "true")
        with page.expect_request("**/do/fault") as sent:
            page.get_by_role("button", name="Kill etcd-2").press("Enter")
        assert "verb=kill&target=etcd-2" in str(sent.value.post_data)
