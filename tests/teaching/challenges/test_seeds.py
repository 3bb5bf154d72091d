"""Plays the challenge at the pace of a person, on five seeds in `make soak`. Use `-s` to see the counts."""

from collections import Counter
from functools import cache

import pytest

from core.analysis.by_hand import work_of
from core.analysis.by_hand.advice import advise
from core.analysis.by_hand.model import Action, Verb
from core.lib.kube.manual_roles import ManualRole
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.challenges.catalog import DEFAULT, challenge_named
from core.teaching.challenges.counts import Counts, read_counts
from core.teaching.challenges.deviations import Deviations
from core.teaching.challenges.reasons import Failures, read_failures, stored_failures
from core.teaching.challenges.result import result_of
from core.teaching.challenges.scenario import events_of
from core.teaching.challenges.simulation import simulate
from core.teaching.scripts.virtual_cluster import START
from tests.support.analysis.by_hand import Player
from tests.support.soak import sweep
from tests.support.wall_clock import stop_wall_clock
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

CHALLENGE = challenge_named(DEFAULT)
SEEDS = range(1, 6)
DELAY = 3  # seconds from seeing a piece of work to sending it; the player does one at a time
URGENT_FIRST = (
    ManualRole.ENDPOINT_SLICE,
    ManualRole.NODE_LIFECYCLE,
    ManualRole.SCHEDULER,
    ManualRole.REPLICA_SET,
)


class Person(Player):
    def __init__(self, state: Checkpoint, name: str) -> None:
        self.world, self.began = World.as_it_was(state, name), state.time
        self._wall_time = stop_wall_clock().time
        self.decisions = 0

    def play(self, choose) -> Counts:
        end = self.began + CHALLENGE.seconds
        while self.world.now < end - DELAY:
            has_work = choose(self.view()) is not None
            self.world.run(DELAY if has_work else 1)
            if has_work and (action := choose(self.view())):
                self.send(str(action), wait=0)
                self.decisions += 1
        self.world.run(end - self.world.now)
        return read_counts(self.world.cluster.pk, CHALLENGE, self.began)

    def failures(self, counts: Counts) -> Failures:
        return read_failures(self.world.cluster.pk, CHALLENGE, self.began, counts)


@cache
def simulation_of(seed):
    return simulate(CHALLENGE, seed, START)


def from_advice(view):
    suggestions = (each for role in URGENT_FIRST for each in advise(view, role).suggestions)
    return next((each.action for each in suggestions if each.action), None)


def from_card(view):
    """Take the first choice of the first item, but bind a Pod to the emptiest running node."""
    item = next((item for role in URGENT_FIRST for item in work_of(view, role).items), None)
    action = item and item.choices[0].action
    if action is None or action.verb != Verb.BIND:
        return action
    running = view.cluster.components.filter(kind="node", state="running")
    pods = Counter(pod["spec"].get("nodeName") for pod in view.objects.all("pods", "default"))
    node = min((row.node for row in running), key=pods.__getitem__)
    return Action(Verb.BIND, action.subject, node)


@pytest.mark.soak
@pytest.mark.parametrize("seed", SEEDS)
def test_doing_nothing_is_clearly_worse_than_careful_play(seed):
    simulation = simulation_of(seed)
    idle, advised, quick = (Person(simulation.state, name) for name in ("idle", "advised", "quick"))
    counts = [idle.play(lambda view: None), advised.play(from_advice), quick.play(from_card)]
    nothing, advice, card = (sum(each.failed) for each in counts)
    kubernetes = sum(simulation.kubernetes.failed)
    print(f"\n{seed=} {nothing=} {advice=} {card=} {kubernetes=}")

    assert nothing > 2 * max(advice, card)
    assert nothing > 3 * kubernetes
    assert kubernetes <= advice < 1.6 * kubernetes
    assert kubernetes / 3 < card < kubernetes
    for person in (advised, quick):
        assert 5 <= CHALLENGE.seconds / person.decisions <= 10
    lost, won = (
        result_of(person.failures(each), stored_failures(simulation.kubernetes), Deviations())
        for person, each in ((idle, counts[0]), (quick, counts[2]))
    )
    assert "stayed ready endpoints for longer" in lost.reasons[0]
    assert "Too few Pods" in " ".join(lost.reasons)
    assert won.headline == "You beat Kubernetes"
    assert "to the failed node sooner" in won.reasons[0]


@pytest.mark.parametrize("seed", sweep(SEEDS, [1]))
def test_two_copies_give_identical_counts(seed):
    first = simulation_of(seed)
    later = simulate(CHALLENGE, seed, START + 19 * 60)
    assert (first.experiment, first.kubernetes) == (later.experiment, later.kubernetes)


@pytest.mark.soak
def test_the_seed_chooses_the_targets():
    experiments = [simulation_of(seed).experiment for seed in SEEDS]
    targets = {event.target for each in experiments for event in events_of(each)}
    assert len([target for target in targets if target.startswith("node/")]) > 1
