"""What the diagram of a built-in lab shows at the instant at which a step's last goal is ticked."""

import re

import pytest
from playwright.sync_api import Browser, expect

from tests.support.machine import Machine
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.hands import Mouse
from tests.support.teaching.labs.player import Player

STEPS = [
    # the lab, the step, what the diagram must show, and what it must no longer show
    ("basics-pods", "run", r"web.*Running", "ContainerCreating|Pending"),
    ("09-from-bind-to-running", "One container", "Running", "ContainerCreating|Pending"),
    ("apps-network-policies", "dns", "api", "No DNS server responds|looks up|to port"),
    ("03-elections-and-terms", "Cut it off", "leader", "no leader"),
    ("admin-kustomize", "generate", r"(?s)9090.*9090", "Pending"),
]


@pytest.mark.soak
@pytest.mark.parametrize("case", STEPS, ids=lambda case: case[0])
def test_the_diagram_agrees_with_the_tick(empty_machine: Machine, browser: Browser, case: tuple[str, ...]) -> None:
    lab, step_id, shown, gone = case
    empty_machine.delete_clusters()
    with browser.new_context(viewport={"width": 1366, "height": 650}) as context:
        player = Player(empty_machine, Mouse(context.new_page()), CATALOGUE / lab)
        place = [step.id for step in player.lab.steps].index(step_id)
        work = commands_by_step(player)
        for exchange in (each for step in work[:place] for each in step):
            player.execute(exchange)
        *actions, _ = work[place]
        while actions[-1].command.split()[0] in ("run", "members") or "logs" in actions[-1].command:
            actions.pop()  # the learner only watches, at the normal speed
        for exchange in actions:
            player.execute(exchange)
        expect(player.article).to_have_attribute("data-standing", "passed", timeout=90_000)

        tick = player.ticks.all()[-1]
        assert re.search(shown, tick.diagram), tick.diagram
        assert not re.search(gone, tick.diagram), tick.diagram
        assert player.ticks.early() == []


def commands_by_step(player: Player) -> list[list]:
    """Split the solution after each `next`."""
    steps = [[]]
    for exchange in filter(lambda exchange: exchange.command, player.script):
        steps[-1].append(exchange)
        if exchange.command == "next":
            steps.append([])
    return steps
