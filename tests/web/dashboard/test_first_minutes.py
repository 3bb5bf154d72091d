"""The tasks that a newcomer completes without help, and the number of clicks that each takes."""

import re
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.machine import Machine, eventually


class Hand:
    """A hand at a page, whose clicks are counted."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.clicks = 0

    def click(self, what: str | Locator) -> None:
        (self.page.locator(what).first if isinstance(what, str) else what).click()
        self.clicks += 1

    def press(self, name: str) -> None:
        """A button that says this."""
        self.click(self.page.get_by_role("button", name=name, exact=True).first)


@pytest.fixture
def hand(machine: Machine, browser: Browser) -> Iterator[Hand]:
    page = browser.new_page(viewport={"width": 1440, "height": 900})
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/")
    expect(page.locator("#picture .member.leader")).to_have_count(1)
    expect(page.locator("#picture .pod.ok")).to_have_count(6, timeout=60_000)
    yield Hand(page)
    page.close()


def leader(hand: Hand, machine: Machine) -> None:
    expect(hand.page.locator("#picture .member.leader")).to_be_visible()


def reason(hand: Hand, machine: Machine) -> None:
    expect(hand.page.locator("#picture")).to_contain_text(re.compile(r"etcd-\d (waited|timed out after) [\d.]+ s"))


def killed(hand: Hand, machine: Machine) -> None:
    hand.click("#picture .member.leader")
    hand.press("Kill")
    expect(hand.page.locator("#faults")).to_contain_text("Incidents · 1")
    hand.page.get_by_role("button", name="Restart", exact=True).click()
    expect(hand.page.locator("#faults")).to_contain_text("Healthy")


def pending(hand: Hand, machine: Machine) -> None:
    demo = machine.cluster("demo")
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "vast"}}
    pod["spec"] = {"containers": [{"name": "c", "image": "nginx", "resources": {"requests": {"cpu": "64"}}}]}  # type: ignore[assignment]
    demo.post("/api/v1/namespaces/default/pods", pod).raise_for_status()
    waits = hand.page.locator('#picture [data-inspect="pod/default/vast"]').first
    expect(waits).to_be_visible()
    hand.click(waits)
    expect(hand.page.locator("#inspector")).to_contain_text("64")
    demo.session.delete(f"{demo.url}/api/v1/namespaces/default/pods/vast", timeout=30).raise_for_status()


def past(hand: Hand, machine: Machine) -> None:
    box = hand.page.locator("#timeline .plot-track").bounding_box()
    assert box
    hand.page.mouse.click(box["x"] + 34, box["y"] + 10)
    hand.clicks += 1
    expect(hand.page.locator("#timebar")).to_contain_text("PAST STATE")


def fork(hand: Hand, machine: Machine) -> None:
    hand.click("#menu > summary")
    hand.press("Checkpoints")
    hand.press("Fork now")
    eventually(lambda: len(machine.control("GET")["clusters"]) > 1, 30)


def applied(hand: Hand, machine: Machine) -> None:
    hand.click("#menu > summary")
    hand.click(hand.page.get_by_role("link", name="Apply").first)
    hand.click("[data-example]")
    hand.click("#editor [data-main]")
    expect(hand.page.locator("#outcome")).to_contain_text("deployment.apps/hello created")
    demo = machine.cluster("demo")
    demo.session.delete(f"{demo.url}/apis/apps/v1/namespaces/default/deployments/hello", timeout=30).raise_for_status()


def packet(hand: Hand, machine: Machine) -> None:
    hand.click('#picture [data-inspect="service/default/web"]')
    hand.press("Send a packet")
    expect(hand.page.locator("#inspector")).to_contain_text("DNAT")


def reset_in_presentation_mode(hand: Hand, machine: Machine) -> None:
    hand.page.keyboard.press("b")
    hand.press("Reset")
    expect(hand.page.locator("#said")).not_to_be_empty()


def reset(hand: Hand, machine: Machine) -> None:
    hand.click("#menu > summary")
    hand.press("Reset")
    expect(hand.page.locator("#said")).not_to_be_empty()


def lab(hand: Hand, machine: Machine) -> None:
    hand.page.goto(f"http://127.0.0.1:{machine.port}/")
    hand.click(hand.page.get_by_role("link", name="See all labs"))
    hand.click(hand.page.get_by_role("button", name="Start lab: Who talks to etcd?"))
    expect(hand.page.locator("#lab h3").first).to_be_visible()


# Task → the function that performs it, and the clicks that it may take.
TASKS: dict[str, tuple[Callable[[Hand, Machine], None], int]] = {
    "find the etcd leader": (leader, 0),
    "see why it was elected": (reason, 0),
    "kill the leader": (killed, 2),
    "see why a Pod is pending": (pending, 1),
    "view the past": (past, 1),
    "fork the cluster": (fork, 3),
    "apply a manifest": (applied, 4),
    "trace a packet": (packet, 2),
    "reset the cluster": (reset, 2),
    "reset it while presenting": (reset_in_presentation_mode, 1),
    "start a lab": (lab, 2),
}


@pytest.mark.soak
@pytest.mark.parametrize("task", TASKS)
def test_newcomer_gets_there(hand: Hand, machine: Machine, task: str) -> None:
    perform, clicks = TASKS[task]
    perform(hand, machine)
    assert hand.clicks == clicks
