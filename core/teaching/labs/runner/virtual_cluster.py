"""A cluster that runs inline in virtual time, and the scripts that act on it. Use it in a child of `server.py`."""

from collections.abc import Callable
from contextlib import ExitStack, closing
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Self

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, Request
from core.linux.kernel.inodes import Tree
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.creation import clusters
from core.simulator.jobs.runner import Runner, copy_name
from core.simulator.jobs.runner import state_of as state_of
from core.simulator.jobs.work import MeteredDriver
from core.teaching.labs.cel_context import mark
from core.teaching.labs.expressions import BadExpression
from core.teaching.labs.runner.actions import ActionContext, ActionFailed, ActionPending, filled, read_action
from core.teaching.labs.runner.beginning import Beginning
from core.teaching.labs.runner.cluster_driver import ClusterDriver, Declined
from core.teaching.labs.runner.scenario import Exchange
from core.teaching.labs.runner.script import Script, is_action
from core.terminal.kubectl.manifest.resources import row_of
from core.terminal.workstation.shell_result import ShellResult

if TYPE_CHECKING:
    from core.terminal.workstation.virtual_shell import VirtualShell

START = 1_767_225_600.0  # 2026-01-01T00:00:00Z, the virtual time at which checks start a cluster
POLL = 2.0  # virtual seconds between two tries of an action that waits
SHOWN_MAX = 1500  # characters of output in a message
ABSENT = "! "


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
        self.create_shell: Callable[..., VirtualShell] | None = None  # in place of VirtualShell
        self._resources = ExitStack()
        self._run_line: Callable[[str, str], ShellResult] | None = None
        self._read_home: Callable[[], Tree] = dict

    @classmethod
    def create(cls, beginning: Beginning, seed: int, start: float, name: str = "") -> Self:
        """Create a cluster without the objects of `beginning`, at the virtual time `start`."""
        fields = ("members", "workers", "profile", "layout", "leniencies")
        shape: dict[str, Any] = {name: getattr(beginning, name) for name in fields}
        name, clock = name or copy_name(), ManualClock(start)
        return cls(clusters.create(name, **shape, seed=seed, start=start, clock=clock, has_kubeconfig=False), start)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """End the shell of the scripts."""
        self._resources.close()

    def reset_workstation(self, files: Tree) -> None:
        """Give the next command a new workstation, with only these files in its home directory."""
        self._resources.close()
        self._run_line, self._read_home = None, files.copy

    def home_files(self) -> Tree:
        """Return the files in the workstation's home directory."""
        return self._read_home()

    def look(self) -> ClusterView:
        """Return a view of the cluster."""
        self.cluster.reread()
        return replace(ClusterView.bare(self.cluster), now=self.now())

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
        from core.terminal.workstation.virtual_shell import (
            VirtualShell,  # with the built-in kubectl, it would delay the start
        )

        if self._run_line is None:
            create = self.create_shell or VirtualShell
            shell = self._resources.enter_context(closing(create(self.driver, self.clock)))
            shell.home.add(self._read_home())
            self._run_line, self._read_home = shell.run, shell.home.files
        result = self._run_line(line, stdin)
        self.run(0)
        return result

    def bash(self, line: str, stdin: str, files: Tree) -> tuple[ShellResult, Tree]:
        """Run a line on a new workstation with this home directory. Return its result, and the files afterward."""
        self.reset_workstation(files)
        with self:
            return self.shell(line, stdin), self.home_files()

    def play(self, script: Script, *, ignores_errors: bool = False) -> None:
        """Run a script. Raises ScriptFailed, unless it `ignores_errors`."""
        known: dict[str, Any] = {}
        since = mark(self.look())
        for exchange in script.commands:
            line = filled(exchange.command, known)
            if is_action(line):
                result = self.perform(exchange, ActionContext(self, since, known))
            else:
                result = self.shell(line, "".join(f"{filled(each, known)}\n" for each in exchange.given))
            self.transcript.append(f"> {line}\n{result.output}".rstrip())
            if not ignores_errors:
                expect(script.place, exchange, result, known)

    def perform(self, exchange: Exchange, context: ActionContext) -> ShellResult:
        """Run an action such as `run` or `kill` to its end."""
        action, began = read_action(exchange), self.now()
        while True:
            try:
                output = action.do(context)
            except ActionPending:
                self.run(float(action.argument[:-1]) if action.word == "run" else POLL)
                context.waited = round(self.now() - began, 3)
            except (ActionFailed, Declined, BadExpression, ApiError) as error:
                return ShellResult(str(error), 1)
            else:
                self.run(0)
                return ShellResult(output, 0)


def expect(place: str, exchange: Exchange, result: ShellResult, known: dict[str, Any]) -> None:
    """Raise ScriptFailed unless a command of the file `place` has the result that the script expects."""
    if problem := _mismatch(result, [filled(each, known) for each in exchange.expected]):
        shown = "".join(f"\n    {each}" for each in result.output[-SHOWN_MAX:].splitlines())
        error = ScriptFailed(f"{place}:{exchange.line}: `{filled(exchange.command, known)}` {problem}{shown}")
        error.output = result.output
        raise error


def _mismatch(result: ShellResult, expected: list[str]) -> str:
    """Return how a result differs from what the script expects, or an empty string. Runs of spaces count as one."""
    output = " ".join(result.output.split())
    for line in (" ".join(each.split()) for each in expected):
        if line.startswith(ABSENT) and line.removeprefix(ABSENT) in output:
            return f"printed {line.removeprefix(ABSENT)!r}:"
        if not line.startswith(ABSENT) and line not in output:
            return f"did not print {line!r}:"
    return f"exited with status {result.status}:" if result.status and not expected else ""
