"""Types into a workstation's terminal without a browser. A test that uses it needs `transactional_db`."""

import asyncio
import time
from contextlib import contextmanager
from typing import NamedTuple
from unittest import mock

from django.test import override_settings

from core.simulator.processes.streams import client
from core.terminal.workstation.events import (
    Exited,
    HistoryChanged,
    Mode,
    ModeChanged,
    OpenEditor,
    Output,
    Page,
    RemoteModeChanged,
)
from core.terminal.workstation.home import home_of_user
from core.terminal.workstation.terminal import Terminal
from tests.support.simulator.engine.streams.inline import InlineBridge

PROMPT = "PS1='$?'"  # so that each prompt reports the exit status
QUIET = 0.1  # seconds without an event, after which a command is taken to wait for the cluster
PATIENCE = 60.0


class Result(NamedTuple):
    """What the terminal showed. `status` is None if the command still runs."""

    out: str
    status: int | None


class Shell:
    """One terminal tab. Its processes run only during a call. `step` is the virtual time that passes while it waits."""

    def __init__(self, loop, bridge, home, step):
        self.loop, self.bridge, self.home, self.step = loop, bridge, home, step
        self.mode, self.editing, self.tabs = Mode.BUSY, None, []
        self.paged, self.history = "", []
        self.terminal = loop.run(Terminal.open(bridge.world.cluster, "", home))
        self._events, self._next = self.terminal.events(), None
        self.greeting = self.wait().out
        self.run(PROMPT)

    def run(self, text, until=None):
        """Type lines and Enter, and `wait`."""
        self.loop.run(self.terminal.enter(text))
        return self.wait(until)

    def interrupt(self):
        self.loop.run(self.terminal.interrupt())
        return self.wait()

    def press(self, keys):
        """Send keys such as Ctrl-C to a node or a Pod."""
        self.loop.run(self.terminal.press(keys))
        return self.wait()

    def suspend(self):
        self.loop.run(self.terminal.suspend())
        return self.wait()

    def end_input(self):
        self.loop.run(self.terminal.end_input())
        return self.wait()

    def save(self, text):
        """Save the file in `editing`, and close the editor."""
        assert self.loop.run(self.terminal.save(self.editing.path, text)) == ""
        return self.quit()

    def quit(self, status=0):
        """Close the editor or the pager."""
        self.editing = None
        self.terminal.close_editor(status)
        return self.wait()

    def complete(self, line):
        return self.loop.run(self.terminal.complete(line)).words

    def new_tab(self):
        self.tabs.append(Shell(self.loop, self.bridge, self.home, self.step))
        return self.tabs[-1]

    def wait(self, until=None):
        """Return at the next prompt, when a program wants input or an editor, or when the output contains `until`."""
        return self.loop.run(self._wait(until))

    def close(self):
        for tab in self.tabs:
            tab.close()
        if self._next is not None:
            self._next.cancel()
        self.loop.run(self.terminal.close())

    async def _wait(self, until):
        out, deadline = "", time.monotonic() + PATIENCE
        while True:
            assert time.monotonic() < deadline, f"the terminal is {self.mode}, and shows {out[-2000:]!r}"
            self._next = self._next or asyncio.ensure_future(anext(self._events))
            if not (await asyncio.wait([self._next], timeout=QUIET))[0]:
                await self.bridge.work(self.step)
                continue
            event, self._next = self._next.result(), None
            match event:
                case Output(text):
                    out += text
                case HistoryChanged(commands):
                    self.history = commands
                case Page():
                    self.paged = event.text if event.is_first else self.paged + event.text
                    if event.is_complete:
                        return Result(out, None)
                case RemoteModeChanged() if until is None:
                    return Result(out, None)
                case OpenEditor():
                    self.editing = event
                    return Result(out, None)
                case Exited(status):
                    return Result(out, status)
                case ModeChanged(mode, prompt):
                    self.mode = mode
                    if until is None and self.mode not in (Mode.BUSY, Mode.RAW):
                        return Result(out, int(prompt) if prompt.isdecimal() else None)
            if until and until in out:
                return Result(out, None)


@contextmanager
def learner_at(world, *, home=None, kubectl="", step=1.0):
    """Yield a `Shell` on the cluster of a `World`, by default with the local user's home and the built-in kubectl."""

    async def connect():
        return InlineBridge(world)

    with asyncio.Runner() as loop, override_settings(KUBECTL=kubectl):
        bridge = loop.run(connect())
        with mock.patch.dict(client._bridges, {bridge.loop: bridge}):
            shell = Shell(loop, bridge, home or home_of_user(None), step)
            try:
                yield shell
            finally:
                shell.close()
