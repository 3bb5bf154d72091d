"""A cluster that runs inline in virtual time, and the scripts that act on it. Use it in a child of `server.py`."""

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import replace
from typing import Any, Self

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.jobs.runner import Runner, copy_name
from core.simulator.jobs.runner import state_of as state_of
from core.simulator.jobs.work import MeteredDriver
from core.teaching.expressions.cel_context import mark
from core.teaching.scripts.actions import (
    WORDS,
    ActionContext,
    ActionFailed,
    ActionPending,
    Words,
    filled,
    read_action,
    unexpected,
)
from core.teaching.scripts.cluster_driver import ClusterDriver
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script
from core.terminal.kubectl.manifest.resources import row_of
from core.terminal.workstation.script_shell import ScriptShell
from core.terminal.workstation.shell_result import ShellResult

START = 1_767_225_600.0  # 2026-01-01T00:00:00Z, the virtual time at which checks start a cluster
POLL = 2.0  # virtual seconds between two tries of an action that waits


class ScriptFailed(Exception):
    """A command has failed. The message names its file and line."""

    output = ""


class VirtualCluster(Runner, ClusterDriver):
    """`transcript` collects each command with its output."""

    driver_class = MeteredDriver

    def __init__(self, cluster: Cluster, now: float, *, is_watched: bool = False) -> None:
        ClusterDriver.__init__(self, cluster)
        Runner.__init__(self, cluster, now, is_watched=is_watched)
        self.transcript: list[str] = []
        self.create_shell: Callable[..., ScriptShell] | None = None  # in place of VirtualShell
        self._resources = ExitStack()

    @classmethod
    def create(cls, beginning: Beginning, seed: int, start: float, name: str = "") -> Self:
        """Create a cluster with only the node pools of `beginning`, at the virtual time `start`."""
        name, shape, clock = name or copy_name(), beginning.arguments(), ManualClock(start)
        try:
            return cls(clusters.create(name, **shape, seed=seed, start=start, clock=clock, has_kubeconfig=False), start)
        except clusters.BadCluster as error:
            raise ScriptFailed(str(error)) from None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """End the shell of the scripts."""
        self.reset_workstation(self.home_files())
        self._resources.close()

    def look(self) -> ClusterView:
        """Return a view of the cluster."""
        self.cluster.reread()
        return ClusterView.bare(self.cluster, self.now())

    def find(self, obj: Obj) -> Obj | None:
        """Return the current version of an object from a manifest."""
        self.host.server.cache.catch_up()
        meta = obj["metadata"]
        found = self.host.server.cache.get(row_of(obj).name, meta.get("namespace", ""), meta["name"])
        return found and {"kind": obj["kind"], **found}

    def send(self, requests: list[Request]) -> list[ApiError]:
        """Send requests as an administrator, and return the errors."""
        answers = self.host.transport.execute([replace(request, user=ADMIN) for request in requests])
        return [answer for answer in answers if isinstance(answer, ApiError)]

    def shell(self, line: str, stdin: str = "") -> ShellResult:
        """Run a line of bash on the workstation."""
        result = self.workstation().run(line, stdin)
        self.run(0)
        return result

    def _create_workstation(self) -> ScriptShell:
        from core.terminal.workstation.virtual_shell import VirtualShell  # its kubectl would delay the start

        return (self.create_shell or VirtualShell)(self.driver, self.clock)

    def play(self, script: Script, *, ignores_errors: bool = False) -> None:
        """Run a script. Raises ScriptFailed, unless it `ignores_errors`."""
        context = ActionContext(self, mark(self.look()), {})
        if self._shell is not None:
            self._shell.end_bash()
        for exchange in script.commands:
            line = filled(exchange.command, context.known)
            result = self.perform(exchange, context)
            self.transcript.append(f"> {line}\n{result.output}".rstrip())
            if not ignores_errors:
                expect(script.place, exchange, result, context.known)

    def perform(self, exchange: Exchange, context: ActionContext, words: Words = WORDS) -> ShellResult:
        """Run a command to its end."""
        context.waited, began = 0.0, self.now()
        try:
            action = read_action(exchange, words)
        except ValueError as error:
            return ShellResult(str(error), 1)
        if action.turns:
            context.commands = action.typed
        while True:
            try:
                result = action.attempt(context)
            except ActionPending:
                self.run(float(action.argument[:-1]) if action.word == "run" else POLL)
                context.waited = round(self.now() - began, 3)
            except ActionFailed as error:
                return ShellResult(str(error), 1)
            else:
                self.run(0)
                return result


def expect(place: str, exchange: Exchange, result: ShellResult, known: dict[str, Any], words: Words = WORDS) -> None:
    """Raise ScriptFailed unless a command of the file `place` has the result that the script expects."""
    if problem := unexpected(exchange, result, known, words):
        error = ScriptFailed(f"{place}:{exchange.line}: {problem}")
        error.output = result.output
        raise error
