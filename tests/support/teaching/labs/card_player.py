"""Plays the script commands that need no terminal: those of a role on its card, and scaling in a workload's row."""

from fnmatch import fnmatchcase

from playwright.sync_api import Locator, expect

from core.analysis.by_hand import role_of
from core.analysis.by_hand.parsing import parse_action
from core.lib.kube.manual_roles import ManualRole, role_at
from tests.support.machine import ClusterClient, eventually
from tests.support.teaching.labs.hands import Finger, Mouse


def show_role(hand: Mouse, role: ManualRole) -> Locator:
    """Select the role's tab, and return the card."""
    hand.show("diagram")
    card = hand.page.locator("#by-hand-card")
    if card.get_attribute("data-role") != role:
        hand.press(card.locator(f'[data-by-hand-tab="{role}"]'))
    expect(card).to_have_attribute("data-role", role)
    return card


def choose_action(hand: Mouse, pattern: str) -> None:
    """Send the first open action that matches, and wait until the card has changed."""
    card = show_role(hand, role_of(parse_action(pattern, allows_wildcards=True)))
    buttons = card.locator("#by-hand-body [data-action]:enabled")

    def first_match() -> str | None:
        actions = buttons.evaluate_all("(all) => all.map((each) => each.dataset.action)")
        return next((each for each in actions if fnmatchcase(each, pattern)), None)

    action, version = eventually(first_match, 30, 0.2), card.get_attribute("data-version")
    button = card.locator(f'#by-hand-body [data-action="{action}"]').first
    if type(hand) is Mouse:
        button.hover()
        expect(hand.page.locator("#by-hand-consequence")).not_to_be_empty()
    hand.press(button)
    if isinstance(hand, Finger):
        hand.press(hand.page.locator("[data-by-hand-send]"))
    expect(card).not_to_have_attribute("data-version", version)


def hand_back(hand: Mouse, target: str) -> None:
    button = show_role(hand, role_at(target)).locator(f'[data-verb="hand-back"][data-target="{target}"]')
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
