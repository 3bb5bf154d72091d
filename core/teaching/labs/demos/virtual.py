"""Plays a whole demo inline in virtual time, on a new cluster in the current database."""

from collections.abc import Iterator
from typing import Self

from core.kubernetes.apiserver.availability import outage_error, verify_certificate
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.lib.kube.requests import ADMIN
from core.models import Cluster, DemoRun
from core.simulator.engine.creation import clusters
from core.simulator.engine.injection.dispatch import DRAIN, NODE, STOP
from core.simulator.engine.injection.node_drain import stop_drain
from core.teaching.labs.demos.playback import Playback
from core.teaching.labs.demos.script import SEED, Script, scene_error
from core.teaching.labs.runner.virtual_cluster import START, ScriptFailed, VirtualCluster
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest.resources import requests_for

POLL = 0.4  # wall seconds between two polls of a demo's page
WAIT_MAX, CLUSTER_SECONDS_MAX, SCENES_MAX = 600, 7200, 100

TOO_LONG = f"a demo can wait for at most {WAIT_MAX} s in all, and let {CLUSTER_SECONDS_MAX} s of cluster time pass"
TOO_MANY = f"a demo can have at most {SCENES_MAX} scenes"
PAUSED = "this command waits, but the clock is paused; set a `speed` first"


class DemoFailed(ScriptFailed):
    """A script has failed. The message names its file, line and scene."""


class DemoCluster(VirtualCluster):
    """A watched cluster with the `speed` that the script has set. 0 means paused."""

    def __init__(self, cluster: Cluster, now: float, *, is_watched: bool = True) -> None:
        self.speed = 1.0
        super().__init__(cluster, now, is_watched=is_watched)

    def run(self, seconds: float) -> None:
        """Let virtual time pass. Then stop the stored clock at that time, because views read it."""
        super().run(seconds)
        now = self.now()
        Cluster.objects.filter(pk=self.cluster.pk).update(clock_base=now, control_plane_until=now, nodes_until=now)
        self.cluster.reread()

    def client(self) -> Client:
        """Return the administrator's client. Raises ApiError while the API is down."""
        host = self.host
        self.run(0)
        if not host.transport.reachable:
            raise outage_error(host.cluster, host.server.now)
        verify_certificate(host.cluster, host.server.now)
        batcher = Batcher(host.server, self.clock.wall, 0.0, run_until=lambda time: self.run(time - self.now()))
        self._resources.callback(batcher.close)
        return Client(Entry(host.server, batcher, host.cluster, 0.0, True), ADMIN)

    def act(self, verb: str, *ends: str) -> str:
        """Apply a fault verb. As on a live cluster, `drain NODE stop` cancels a drain."""
        if verb == DRAIN and STOP in ends:
            return stop_drain(self.host.server, ends[0].removeprefix(NODE), "")
        return super().act(verb, *ends)

    def pace(self, speed: float) -> None:
        """Set the virtual seconds that pass in a second of the demo."""
        self.speed = speed


class VirtualDemo:
    """A context manager that deletes its cluster at the end. `wall_seconds` is how long an audience has waited."""

    def __init__(self, script: Script) -> None:
        if len(script.acts) > SCENES_MAX:
            raise DemoFailed(str(scene_error(script.file, script.acts[SCENES_MAX].line, SCENES_MAX + 1, TOO_MANY)))
        self.script = script
        self.wall_seconds = 0.0
        self.driver = DemoCluster.create(script.beginning, SEED, START)
        row = DemoRun.objects.create(cluster=self.driver.cluster, script=script.name)
        self.playback = Playback(row, script, self.driver, can_go_back=False)
        if errors := self.driver.send(requests_for(script.beginning.objects)):
            self.__exit__()
            raise DemoFailed(f"{script.file}:{script.line}: the API server rejected an object: {errors[0].message}")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.driver.close()
        self.playback.row.delete()  # or it would be archived as a learner's progress
        clusters.delete(self.driver.cluster)

    def steps(self) -> Iterator[bool]:
        """Play all scenes. After each poll, yield whether the scene has ended. Raises DemoFailed."""
        play = self.playback
        play.follow()
        for scene in range(len(self.script.acts)):
            while play.is_waiting or play.is_about_to_hold:
                yield False
                self.poll()
            if play.row.problem:
                raise self._failure(play.row.problem)
            yield True
            play.go_on(scene)

    def poll(self) -> None:
        """Let the time between two polls pass, and continue the scene. Raises DemoFailed."""
        if not self.driver.speed:
            raise self._failure(PAUSED)
        self._check_limits()
        self.driver.run(POLL * self.driver.speed)
        self.wall_seconds += POLL
        self.playback.follow()

    def _check_limits(self) -> None:
        action, until = self.playback.action, self.driver.now()
        if action and action.word == "run":
            until = (self.playback.row.waits or until) + float(action.argument.removesuffix("s"))
        wait = (until - self.driver.now()) / self.driver.speed
        if self.wall_seconds + wait > WAIT_MAX or until - START > CLUSTER_SECONDS_MAX:
            raise self._failure(TOO_LONG)

    def _failure(self, problem: str) -> DemoFailed:
        play = self.playback
        line = play.action.line if play.action else play.act.line
        return DemoFailed(str(scene_error(self.script.file, line, play.row.act + 1, problem)))
