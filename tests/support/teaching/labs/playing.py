"""Plays a demo script in virtual time."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.models import DemoRun
from core.simulator.faults import act
from core.teaching.labs.demos.playback import Playback
from core.teaching.labs.demos.script import Script
from core.teaching.labs.runner.cluster_driver import ClusterDriver
from core.terminal.kubectl.client import Client
from tests.support.teaching.labs.words import world_of
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.hand import client_of
from tests.support.world import World

LOOK = 0.4  # wall seconds between two looks of a page, as in static/js/showing-page.js


class VirtualHand(ClusterDriver):
    """On a cluster whose time passes only when the test lets it."""

    def __init__(self, world: World) -> None:
        super().__init__(world.cluster)
        self.world = world
        self.speed = 1.0
        self.waited = 0.0  # wall seconds that an audience would have waited

    def now(self) -> float:
        return self.world.now

    def look(self) -> ClusterView:
        return moment_of(self.world)

    def client(self) -> Client:
        return client_of(self.world)

    def act(self, verb: str, *ends: str) -> str:
        return act(self.world.cluster, verb, *ends, by="script", now=self.world.clock.now).message

    def pace(self, speed: float) -> None:
        self.speed = speed

    def wait(self) -> None:
        assert self.speed, "an act waits, and the clock stands"
        self.world.run(LOOK * self.speed)
        self.waited += LOOK


def shown(script: Script) -> tuple[Playback, VirtualHand]:
    hand = VirtualHand(world_of(script.beginning))
    row = DemoRun.objects.create(cluster=hand.cluster, script=script.name)
    return Playback(row, script, hand), hand


def settle(play: Playback, hand: VirtualHand) -> None:
    """Until the act is over, or has failed."""
    play.follow()
    while play.is_waiting or play.is_about_to_hold:
        hand.wait()
        play.follow()
