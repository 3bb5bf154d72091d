"""Shells on nodes and in containers whose client is the page's terminal.

The browser edits each line, so the stream reports when a line is wanted, and takes whole lines without an echo. It also
connects programs such as vi to the client, which runs them (`core.linux.programs.node.forwarding`).
"""

import re
from collections.abc import Iterable
from typing import Any

import orjson

from core.lib.kube.streams import COMPLETE, COMPLETED, CONTROL, ENTER, FORWARDED, REQUEST, WAITING
from core.linux.kernel import jobs, outside
from core.linux.kernel.encoding import from_bytes, from_text
from core.linux.kernel.state import Json, Process
from core.linux.kernel.task import Task
from core.linux.kernel.terminal import Terminal, Typed
from core.linux.programs.registry import PROGRAMS
from core.linux.programs.shell import completion
from core.simulator.engine.streams.kinds import KEYS_AT_ONCE, AttachStream, ExecStream, ProcessStream

WHOLE_REQUEST = re.compile(b"%b(.*?)([%b%b])" % (REQUEST, ENTER, COMPLETE))
BUSY = "busy"
CHANNELS_MAX = 8  # of one session, that its client has not opened yet


class PageSession(ProcessStream):
    """Put it before the kind of stream among the base classes. `channels` are those that wait for the client."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.channels: dict[str, outside.Stream] = {}
        self._reported = BUSY

    def transfer(self) -> bool:
        """Also report what the terminal waits for, after the output that precedes it."""
        has_moved = super().transfer()
        is_settled = not (has_moved or self.is_full or self.end)
        if self.terminal is not None and is_settled and (mode := self._mode()) != self._reported:
            self._reported = mode
            shell = self._shell()
            self._report(WAITING, [mode, shell.program, shell.state.get("status", 0)] if shell else [mode, "", 0])
        return has_moved

    def open_channel(self, process: Process, fd: int) -> None:
        """Give a process a channel, and have the client open its other end."""
        channel = outside.open_channel(self.kernel, self.task, process, fd)
        self.channels[channel.key] = channel
        self._report(FORWARDED, channel.key)

    def _report(self, kind: str, value: Json = "") -> None:
        self._add_output(CONTROL, from_bytes(orjson.dumps([kind, value])) + "\n")

    def _readers(self) -> list[Process]:
        return [each for each in self.processes() if jobs.waits_for(self.kernel, each, self._stdin_key)]

    def _shell(self) -> Process | None:
        return next((each for each in self._readers() if each.pid in self.task.prompts), None)

    def _mode(self) -> str:
        if (shell := self._shell()) is not None:
            return "continuation" if self.task.prompts[shell.pid] else "command"
        return "input" if self._readers() else BUSY

    def _take_keys(self, terminal: Terminal) -> Typed | None:
        if keys := self.input[:KEYS_AT_ONCE].partition(REQUEST)[0]:
            self._reported = BUSY
            return terminal.type(self._take_input(len(keys)))
        if (request := WHOLE_REQUEST.match(bytes(self.input))) is None:
            return None
        self._take_input(request.end())
        try:
            text = str(orjson.loads(request[1]))
        except orjson.JSONDecodeError:  # Ctrl-C has dropped a part of it
            return Typed("", [])
        if request[2] == COMPLETE:
            self._report(COMPLETED, [text, self._complete(text)])
            return Typed("", [])
        self._reported = BUSY
        self._log_input(from_text(text))
        return Typed("", [from_text(text)])

    def _complete(self, line: str) -> list[str] | str:
        if (shell := self._shell()) is None:
            return []
        home = (shell.env or self.task.spec.env).get("HOME", "/")
        return completion.complete(line, shell, self.task.files_of(shell, self.kernel.now), home, PROGRAMS.__contains__)

    def _log_input(self, data: str) -> None:
        """Only the container's own terminal has a log."""

    def _release(self) -> None:
        while self.channels:
            self.channels.popitem()[1].close()
        super()._release()


class PageExecStream(PageSession, ExecStream):
    """`kubectl exec -it`."""


class PageAttachStream(PageSession, AttachStream):
    """`kubectl attach -it`, which `run` and `debug` use too."""

    _is_echoing = False

    def _log_input(self, data: str) -> None:
        """The log and other clients get the echo. This client has already shown the line."""
        self._is_echoing = True
        self._echo(data)
        self._is_echoing = False

    def _receive(self, channel: int, data: str) -> None:
        if not self._is_echoing:
            super()._receive(channel, data)


def offer_channel(sessions: Iterable[PageSession], task: Task, process: Process, fd: int) -> bool:
    """Connect a process to the client of its own session. Return False if that is not among `sessions`."""
    for each in sessions:
        is_own = each.end is None and each.task is task and each.leader.session == process.session
        if is_own and len(each.channels) < CHANNELS_MAX:
            each.open_channel(process, fd)
            return True
    return False
