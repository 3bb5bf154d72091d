"""Plays a demo on a cluster that the workers run.

A line can wait for minutes, so a thread runs it, and renews the claim meanwhile. Only a jump leaves the live cluster:
a job plays the scenes on a copy in virtual time, and the copy then replaces the cluster.
"""

import logging
import time
from collections.abc import Callable
from contextlib import closing, suppress
from contextvars import copy_context
from copy import copy
from typing import Any

from django.db import connections

from core import background
from core.simulator.engine.clock import wall_time
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.requesters import requester_of
from core.teaching.demos import detours
from core.teaching.demos.playback import Playback
from core.teaching.demos.scenes import STORED_MAX, Interrupted
from core.teaching.demos.virtual import WAIT_MAX, play_copy
from core.teaching.scripts.actions import ActionContext, NotEnded, ScriptAction
from core.teaching.scripts.cluster_driver import ClusterDriver
from core.terminal.workstation.script_shell import ScriptShell
from core.terminal.workstation.shell_result import ShellResult

logger = logging.getLogger(__name__)

RESPONSE_SECONDS, RENEW_SECONDS = 0.7, 0.3
PROGRESS = ("act", "line", "problem", "known", "since", "left_at")


class LiveDriver(ClusterDriver):
    """A shell line calls `pause` to let wall seconds pass."""

    pause: Callable[[float], None]

    def _create_workstation(self) -> ScriptShell:
        from core.terminal.workstation.live_shell import LiveShell  # its kubectl would delay the start

        return LiveShell(self.cluster, self.login, self.pause)


class LivePlayback(Playback):
    """Its methods return quickly. The work goes on while the run `is_waiting`."""

    driver: LiveDriver

    def follow(self) -> None:
        """Do the work in a thread, and wait a little for it."""
        worker = LivePlayback(copy(self.row), self.script, LiveDriver(copy(self.driver.cluster), self.driver.login))
        thread = background.Thread(target=copy_context().run, args=[worker._follow_in_thread], name="demo", daemon=True)
        thread.start()
        thread.join(RESPONSE_SECONDS)
        self.row.refresh_from_db()

    def _follow_in_thread(self) -> None:
        try:
            super().follow()
            if self.row.request:  # it has interrupted a line
                super().follow()
        except Exception as error:
            with suppress(Interrupted):  # also if the cluster was deleted
                self._move(problem=str(error) or repr(error), request="", busy=False)
                logger.exception("The demo %s failed", self.script.name)
                self.driver.stop_at(None)
        finally:
            connections.close_all()

    def _attempt(self, action: ScriptAction, context: ActionContext, record: dict[str, Any]) -> ShellResult:
        """After `speed 0`, the clock runs while a line waits."""
        speeds = [float(each.argument) for each in self.act.actions[: self.row.line] if each.word == "speed"]
        is_paused = [self.script.speed_before(self.row.act), *speeds][-1] == 0
        deadline, has_resumed = time.monotonic() + WAIT_MAX, False

        def pause(seconds: float) -> None:
            nonlocal has_resumed
            if time.monotonic() > deadline:
                raise NotEnded(f"{WAIT_MAX} s")
            if is_paused and seconds and not has_resumed:
                has_resumed = True
                self.driver.pace(1)
            self._pause(seconds)

        self.driver.pause = pause
        try:
            return super()._attempt(action, context, record)
        finally:
            server_of(self.row.cluster_id).flush_traces()  # a condition can ask for the line's reads
            if has_resumed and not self.is_off_script:
                self.driver.pace(0)

    def _pause(self, seconds: float) -> None:
        """The line sends no request meanwhile, so any write is the presenter's. Raises Interrupted."""
        before = detours.position(self.driver.cluster)
        background.sleep(seconds)
        self._notice_detour(before)
        if abs(wall_time() - self.row.claimed) > RENEW_SECONDS:
            output = self.driver.workstation().output[:STORED_MAX].replace("\0", "")
            self._note(running=[[line, output] for line, _ in self.record().get("running", ())])
            self.row.refresh_from_db(fields=["request"])
        if self.row.request or self.is_off_script:
            raise Interrupted

    def _play_ahead(self, scene: int) -> None:
        def renew() -> bool:
            self._move()
            if not self._rows().filter(request=self.row.request).exists():
                raise Interrupted
            return True

        cluster, source, starts = self.driver.cluster, self.script.source, {}
        client = JobClient("set-up", requester_of(cluster), renew)
        results = client.results(lambda: (play_copy, self.driver.checkpoint(), self.row, source, scene))
        with closing(results):
            for played, (row, state) in enumerate(results, 1):
                if row.act < scene:
                    starts[str(row.act + 1)] = self._keep(state, row)
                self._note(ahead=played)
        for number, start in starts.items():
            row.acts[number] |= start
        self._notice_detour()
        if self.row.left_at != row.left_at:
            self._keep_detour()
        self._continue_from(state, acts=row.acts, **{name: getattr(row, name) for name in PROGRESS})
