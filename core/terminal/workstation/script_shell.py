"""Runs the shell commands of a script on a workstation that has no terminal, in the time of its cluster.

It has the workstation's tools, ssh, scp, docker and the built-in kubectl, and a home directory that is not stored.
`virtual_shell.py` and `live_shell.py` connect it to a cluster.
"""

import asyncio
import re
from abc import ABC, abstractmethod
from collections.abc import Callable, Coroutine
from typing import Any, cast

from core.background import thread_time
from core.lib.kube.streams import Connection, Target
from core.linux.kernel import outside
from core.linux.kernel.calls.descriptors import STDIN
from core.linux.kernel.encoding import from_text, to_bytes, to_text
from core.linux.kernel.errors import Signal
from core.linux.kernel.inodes import Tree
from core.models import Cluster
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.running import TIMED_OUT
from core.terminal.workstation import network
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.home import HomeDirectory
from core.terminal.workstation.image import spec_of
from core.terminal.workstation.kernel import WorkstationKernel
from core.terminal.workstation.limits import CLIENTS_BURST, CLIENTS_MAX
from core.terminal.workstation.process import Attachment, ClientProcess, Host, Program
from core.terminal.workstation.shell_result import ShellResult
from core.terminal.workstation.virtual_loop import VirtualLoop, VirtualRunner

SECONDS_MAX = 600.0  # virtual seconds that a command may take
CPU_MAX = 10.0  # seconds that its processes on the workstation may compute
OUTPUT_MAX = 1 << 20  # characters
CLIENTS = ("kubectl", "k", "ssh", "scp", "docker", "podman")
END = "end of the command, status "
OWN_OUTPUT = "2>&1 >&2"  # bash restores both descriptors afterward, so `exec >FILE` ends with its line
ENDED = re.compile(rf"{END}(\d+)\n")
LINE_NUMBER = re.compile(r"^bash: (?:eval: )?line \d+: ", re.MULTILINE)


class ScriptShell(ABC):
    """A command calls `on_wait` before time passes. `limit` names the one that ended the last command."""

    def __init__(self, cluster: Cluster, nodes: list[str], loop: VirtualLoop) -> None:
        self.home = HomeDirectory(0)
        self.on_wait: Callable[[], object] = lambda: None
        self.output = ""  # of the command that waits
        self.limit = ""
        self.kubectl_commands: list[Command] = []
        self._kernel = WorkstationKernel(spec_of(self.home.mount(), CLIENTS, nodes))
        self._loop, self.runner = loop, VirtualRunner(loop)
        limits = asyncio.Semaphore(CLIENTS_MAX), TokenBucket(CLIENTS_BURST)
        self._host = Host(cluster, "", self._kernel, self.runner, *limits, self.open_stream, self._run_client)
        self._clients: dict[ClientProcess, asyncio.Task[None]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self._bash: outside.Command | None = None
        self._cpu_left = CPU_MAX

    @property
    def other_files(self) -> Tree:
        """The changed files outside the home directory."""
        return self._kernel.task.state.files

    @property
    def variables(self) -> dict[str, str]:
        """The text variables that the lines have set."""
        found = self._bash.process.state.get("variables", {}) if self._bash else {}
        return {name: value for name, value in found.items() if isinstance(value, str)}

    def seed(self, number: int) -> None:
        """Give programs such as openssl other random numbers than on a workstation with another `number`."""
        self._kernel.task.state.draws = number << 32

    def run(self, line: str, stdin: str = "") -> ShellResult:
        """Run a line to its end, in a new bash."""
        command = self._start_bash("-c", from_text(f"exec 2>&1\n{line}"))
        command.stdin.write(from_text(stdin))
        command.stdin.shut_down()
        return self._wait(command)

    def enter(self, line: str, stdin: str = "") -> ShellResult:
        """Run a line in the bash of the line before, unless that has exited or reached a limit."""
        if self._bash is None or self._bash.status is not None or self.limit:
            self._bash = self._start_bash()
        source = "<<<" + _quoted(stdin.removesuffix("\n")) if stdin else "</dev/null"
        self._bash.stdin.write(from_text(f'eval {_quoted(line)} {source} {OWN_OUTPUT}; echo "{END}$?"\n'))
        return self._wait(self._bash)

    def interact(self, line: str, stdin: str = "", previous_status: int = 0) -> ShellResult:
        """Like `enter`, with the aliases, `$?` and errors of a terminal. Background jobs get to start."""
        output, status = self.enter(f"shopt -s expand_aliases; (exit {previous_status}) && :\n{line}", stdin)
        while not self.limit and self._step():
            pass
        if self._bash and self._bash.status is None and not self.limit:
            output += to_text(self._bash.stdout.read())
        return ShellResult(LINE_NUMBER.sub("bash: ", output), status)

    def end_bash(self) -> None:
        """Give the next line a new bash."""
        if self._bash is not None:
            self._bash.close()
        self._bash = None

    def run_program(self, process: Program, seconds: float = SECONDS_MAX) -> None:
        """Run one client program without bash, until it exits or has waited for `seconds`."""
        task, deadline = self._start(self._run_client(process)), self._now() + seconds
        while not task.done():
            if not (self._loop.work() or task.done()):
                if self._now() >= deadline:
                    return
                self._let_time_pass()
        task.result()

    def close(self) -> None:
        """End the programs that still run in the background."""
        self._cancel(self._tasks)
        self._loop.close()

    @abstractmethod
    async def open_stream(self, target: Target) -> Connection:
        """Open a stream into the cluster. Raises ApiError."""

    @abstractmethod
    async def _run_client(self, process: Program) -> None: ...

    @abstractmethod
    def _now(self) -> float: ...

    @abstractmethod
    def _let_time_pass(self) -> None: ...

    def _cancel(self, tasks: set[asyncio.Task[None]]) -> None:
        for task in tasks:
            task.cancel()
        while self._loop.work():
            pass

    def _start_bash(self, *arguments: str) -> outside.Command:
        self._run_kernel()
        return outside.Command(self._kernel, self._kernel.task, ["bash", *arguments], stdin=True)

    def _wait(self, command: outside.Command) -> ShellResult:
        output, deadline = "", self._now() + SECONDS_MAX
        self.limit, self._cpu_left = "", CPU_MAX
        while command.status is None:
            self.limit = self._reached_limit(output, deadline)
            if self.limit:
                outside.signal_session(self._kernel, self._kernel.task, command.process.pid, Signal.KILL)
                break
            has_worked, printed = self._step(), command.stdout.read()
            output += printed
            if printed and command is self._bash and (ended := ENDED.search(output)):
                return ShellResult(to_text(output[: ended.start()]), int(ended[1]))
            if not (has_worked or printed or command.status is not None):
                self.output = to_text(output)
                self.on_wait()
                self._let_time_pass()
        result = ShellResult(to_text(output), TIMED_OUT if command.status is None else command.status)
        command.close()
        return result

    def _reached_limit(self, output: str, deadline: float) -> str:
        if self._now() >= deadline:
            return f"{SECONDS_MAX:g} s of cluster time"
        if self._cpu_left <= 0:
            return f"{CPU_MAX:g} s of processor time"
        return f"{OUTPUT_MAX >> 20} MiB of output" if len(output) >= OUTPUT_MAX else ""

    def _step(self) -> bool:
        """Run the processes and the client programs, and return whether a client has made progress."""
        self._run_kernel()
        self._dispatch()
        return self._loop.work() and self._cpu_left > 0

    def _run_kernel(self) -> None:
        end = thread_time() + self._cpu_left
        self._kernel.run(self._now(), lambda: self._is_past(end))
        self._cpu_left = end - thread_time()

    def _is_past(self, processor_time: float) -> bool:
        return thread_time() > processor_time

    def _dispatch(self) -> None:
        kernel = self._kernel
        for client in [each for each in self._clients if each.has_ended]:
            self._clients.pop(client).cancel()
        while kernel.new_clients:
            client = ScriptProcess(self._host, kernel.new_clients.pop(0), cast("Attachment", None))
            self._clients[client] = self._start(self._run_client(client))
        while kernel.new_connections:
            self._start(network.relay(self.open_stream, kernel, self.runner, kernel.new_connections.pop(0)))

    def _start(self, coroutine: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        self._tasks.add(task := self._loop.create_task(coroutine))
        task.add_done_callback(self._tasks.discard)
        return task


def _quoted(text: str) -> str:
    """Quote text on one line, because bash parses an incomplete command again after each line."""
    return "$'" + text.replace("\\", r"\\").replace("'", r"\'").replace("\n", r"\n") + "'"


class ScriptProcess(ClientProcess):
    """A client program that has no terminal, and so no attachment."""

    async def read(self) -> bytes:
        """Wait for standard input. Return b"" at its end."""
        return to_bytes(await self.call(lambda system: system.read() if system.describe(STDIN) else ""))
