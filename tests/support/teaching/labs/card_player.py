"""Plays the script commands that need no terminal: those of a role on its card, and scaling in a workload's row."""

from playwright.sync_api import expect

from core.lib.kube.manual_roles import role_at
from tests.support.machine import ClusterClient, eventually
from tests.support.teaching.labs.hands import Finger, Mouse
from tests.support.web.dashboard.role_card import button_of, perform, preview_line, show_role


def choose_action(hand: Mouse, pattern: str) -> None:
    """Send the first open action that matches. A finger sees the preview first, and then confirms it."""
    hand.show("diagram")
    if type(hand) is Mouse:
        perform(hand.page, pattern)
        return
    button, line = button_of(hand.page, pattern), preview_line(hand.page)
    hand.press(button)
    is_only_shown = hand.page.locator("#by-hand [data-action][data-selected]").count()  # not if it is repeated
    if isinstance(hand, Finger) and is_only_shown:
        hand.press(line.locator("[data-by-hand-send]"))
    expect(line).to_have_attribute("data-phase", "sent")
    expect(hand.page.locator('#by-hand[aria-busy="true"]')).to_have_count(0)


def hand_back(hand: Mouse, target: str) -> None:
    hand.show("diagram")
    show_role(hand.page, role_at(target))
    button = hand.page.locator(f'#by-hand [data-verb="hand-back"][data-target="{target}"]')
    hand.press(button)
    expect(button).to_be_hidden()


def scale_in_row(hand: Mouse, cluster: ClusterClient, name: str, replicas: int) -> None:
    """Press + or − until the Deployment asks for so many replicas."""

    def desired() -> int:
        return cluster.get(f"/apis/apps/v1/namespaces/default/deployments/{name}")["spec"]["replicas"]

    hand.show("diagram")
    missing = replicas - desired()
    step = "+1" if missing > 0 else "-1"
    button = hand.page.locator(f'[data-scale-target="deployments.apps/default/{name}"][data-scale-step="{step}"]')
    for _ in range(abs(missing)):
        hand.press(button)
    eventually(lambda: desired() == replicas, 30, 0.2)
