"""Plays a whole demo inline in virtual time, on a new cluster in the current database."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from core.kubernetes.apiserver.availability import outage_error, verify_certificate
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.lib.kube.requests import ADMIN
from core.models import Cluster, DemoRun
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put_back, take
from core.simulator.jobs.runner import Runner
from core.teaching.demos.playback import Playback
from core.teaching.demos.scenes import POLL as POLL
from core.teaching.demos.script import SEED, Script, parse_script, scene_error
from core.teaching.scripts.actions import ActionContext, ScriptAction
from core.teaching.scripts.virtual_cluster import START, ScriptFailed, VirtualCluster
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest.resources import requests_for
from core.terminal.workstation.script_shell import ScriptShell
from core.terminal.workstation.shell_result import ShellResult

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
        self.stop: float | None = None
        self.on_wait: Callable[[], object] = lambda: None
        super().__init__(cluster, now, is_watched=is_watched)

    def run(self, seconds: float) -> None:
        """Let virtual time pass, at most until the script's stop."""
        self._run(seconds if self.stop is None else min(seconds, max(0.0, self.stop - self.now())))

    def _run(self, seconds: float) -> None:
        """Afterward, stop the stored clock at the new time, because views read it."""
        super().run(seconds)
        now = self.now()
        Cluster.objects.filter(pk=self.cluster.pk).update(clock_base=now, worker_until=now)
        self.cluster.reread()

    def client(self) -> Client:
        """Return the administrator's client. Raises ApiError while the API is down."""
        host = self.host
        self.run(0)
        if not host.transport.reachable:
            raise outage_error(host.cluster, host.server.now)
        verify_certificate(host.cluster, host.server.now)
        batcher = Batcher(host.server, self.clock.wall, 0.0, run_until=lambda time: self._run(time - self.now()))
        self._resources.callback(batcher.close)
        return Client(Entry(host.server, batcher, host.cluster, 0.0, True), ADMIN)

    def pace(self, speed: float) -> None:
        """Set the virtual seconds that pass in a second of the demo."""
        self.speed = speed

    def stop_at(self, time: float | None, *, pauses: bool = False) -> None:
        """Set the time that `run` does not pass. The next poll follows at once, and pauses the clock."""
        self.stop = time

    def current_speed(self) -> float:
        """Return the speed that the script has set."""
        return self.speed

    def checkpoint(self) -> Checkpoint:
        """Return the current state, with its recent history."""
        self.save()
        return take(self.cluster, past=checkpoints.PAST, now=self.now())

    def reset(self, state: Checkpoint) -> None:
        """Restore a state."""
        put_back(state, self.cluster)
        self.stop = None
        Runner.__init__(self, self.cluster, state.time, is_watched=True)

    def _create_workstation(self) -> ScriptShell:
        shell = super()._create_workstation()
        shell.on_wait = self.on_wait
        return shell


class VirtualPlayback(Playback):
    """Plays ahead on its own cluster."""

    driver: DemoCluster

    def scenes_until(self, scene: int) -> Iterator[None]:
        """Play to the end of a scene, and yield after each one. As for a presenter, a failure ends only its scene."""
        while True:
            self._advance()
            if self.is_playing and not self.driver.speed:
                self._move(problem=PAUSED)
            if self.driver.speed and (self.is_playing or self.is_about_to_hold):
                self.driver.run(POLL * self.driver.speed)
                continue
            yield
            if self.row.act >= scene:
                return
            self._begin_next(self._save())

    def _play_ahead(self, scene: int) -> None:
        list(self.scenes_until(scene))

    def _attempt(self, action: ScriptAction, context: ActionContext, record: dict[str, Any]) -> ShellResult:
        result = super()._attempt(action, context, record)
        if action.word == "$":
            self.driver.host.server.flush_traces()  # a condition can ask for the line's reads
            self.driver.run(0)
        return result


def play_copy(state: Checkpoint, row: DemoRun, source: str, scene: int) -> Iterator[tuple[DemoRun, Checkpoint]]:
    """In a job: yield the run and the cluster after each scene. The copy keeps its name, which its kubeconfig has."""
    (cluster,) = state.cluster
    running = replace(state, cluster=state.cluster.with_values(paused=False))
    with DemoCluster.restore(running, cluster["name"], is_watched=True) as driver:
        driver.pace(cluster["speed"])
        row.cluster = driver.cluster
        row.save()
        play = VirtualPlayback(row, parse_script(Path(row.script), source), driver, can_go_back=False)
        for _ in play.scenes_until(scene):
            yield row, driver.checkpoint()


class VirtualDemo:
    """A context manager that deletes its cluster at the end. `wall_seconds` is how long an audience has waited."""

    def __init__(self, script: Script) -> None:
        if len(script.acts) > SCENES_MAX:
            raise DemoFailed(str(scene_error(script.file, script.acts[SCENES_MAX].line, SCENES_MAX + 1, TOO_MANY)))
        self.script = script
        self.wall_seconds = 0.0
        self.driver = DemoCluster.create(script.beginning, SEED, START)
        row = DemoRun.objects.create(cluster=self.driver.cluster, script=script.name)
        self.playback = VirtualPlayback(row, script, self.driver, can_go_back=False)
        self.playback.is_check = True
        self.on_wait: Callable[[], object] = lambda: None  # in place of a poll, while a shell line waits
        self._counted = START
        self.driver.on_wait = self._wait_for_line
        if errors := self.driver.send(requests_for(script.beginning.objects)):
            self.__exit__()
            raise DemoFailed(f"{script.file}:{script.line}: the API server rejected an object: {errors[0].message}")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.driver.close()
        self.playback.row.delete()  # or it would be archived as a learner's progress
        clusters.delete(self.driver.cluster)

    def steps(self, *, ignores_errors: bool = False) -> Iterator[bool]:
        """Play all scenes. After each poll, yield whether the scene has ended. Raises DemoFailed."""
        play = self.playback
        play.follow()
        for scene in range(len(self.script.acts)):
            while play.is_waiting or play.is_about_to_hold:
                yield False
                self.poll()
            if play.row.problem and not ignores_errors:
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
        self._counted = self.driver.now()
        self.playback.follow()

    def _wait_for_line(self) -> None:
        waited = (self.driver.now() - self._counted) / (self.driver.speed or 1)
        if waited >= POLL:
            self.wall_seconds += waited
            self._counted = self.driver.now()
            self.driver.run(0)
            self.on_wait()

    def _check_limits(self) -> None:
        action, until = self.playback.action, self.driver.now()
        if action and action.word == "run":
            until = (self.playback.row.waits or until) + float(action.argument.removesuffix("s"))
        timeout = float(action.argument.partition("s")[0]) if action and action.word == "within" else 0
        if timeout > CLUSTER_SECONDS_MAX:
            raise self._failure(TOO_LONG)
        wait = (until - self.driver.now()) / self.driver.speed
        if self.wall_seconds + wait > WAIT_MAX or until - START > CLUSTER_SECONDS_MAX:
            raise self._failure(TOO_LONG)

    def _failure(self, problem: str) -> DemoFailed:
        play = self.playback
        line = play.action.line if play.action else play.act.line
        return DemoFailed(str(scene_error(self.script.file, line, play.row.act + 1, problem)))
