"""The kernel's side of a terminal: its shell, its input and its output. Every method runs in a slice."""

from collections.abc import Callable

from core.kernel import jobs, outside, streams
from core.kernel.calls.replay import Blocked
from core.kernel.encoding import from_text, to_text
from core.kernel.errors import Signal
from core.kernel.filesystem import FileSystem
from core.kernel.state import Process
from core.kernel.terminal import END_OF_FILE
from core.language import marked, tr
from core.workstation import history
from core.workstation.events import Event, Exited, Mode, ModeChanged, Output
from core.workstation.kernel import Prompt, WorkstationKernel
from core.workstation.limits import PASTED_MAX
from core.workstation.screen import Screen, with_colors
from core.workstation.typeahead import Typeahead, clean

OUTPUT_BYTES = 8 << 10  # of one event: little, so that the page is never far behind when you press Ctrl-C
BUSY = ModeChanged(Mode.BUSY)
TOO_LONG = marked("the text was dropped, because you can paste at most {size} MiB")
BROKEN_BASHRC = marked("~/.bashrc ended the shell, so this shell has not read it")


class Tty:
    """Starts bash. Raises SystemCallError. `raw_reader` is the process that has asked for raw mode.

    `on_line` gets each line that a shell reads at its prompt, and whether it continues a command.
    """

    def __init__(self, kernel: WorkstationKernel, on_line: Callable[[str, bool], None]) -> None:
        self.on_line = on_line
        self.kernel, self.task = kernel, kernel.task
        self.events: list[Event] = []
        self.raw_reader: Process | None = None
        self._screen, self._typeahead = Screen(), Typeahead()
        self._reported = BUSY
        self._has_raw_output = False
        self._bashrc_notice = tr(BROKEN_BASHRC)  # empty after the first prompt
        self._too_long = tr(TOO_LONG, size=PASTED_MAX >> 20)
        self._start("bash")

    @property
    def session(self) -> int:
        """The pid of the first shell."""
        return self._command.process.pid

    @property
    def shell(self) -> Process:
        """The shell that waits for a command, or else the first one."""
        prompt = self._prompt()
        return self.task.processes[prompt.pid] if prompt else self._command.process

    @property
    def files(self) -> FileSystem:
        """The files as the shell sees them."""
        return self.task.files_of(self.shell, self.kernel.now)

    def enter(self, text: str) -> None:
        """Pass lines to the program that waits for input, or else to the shell."""
        if self._reported.mode == Mode.INPUT and self._prompt() is None:
            self._send(clean(text).removesuffix("\n") + "\n")
        else:
            if not self._typeahead.add(text):
                self.notify(self._too_long)
            self._reported = BUSY

    def end_input(self) -> None:
        """Ctrl-D."""
        self._send(END_OF_FILE)

    def press(self, keys: str) -> None:
        """Pass keys to the program that has asked for raw mode."""
        if self._is_raw() and not self._command.stdin.is_full:
            self._command.stdin.write(from_text(keys))

    def interrupt(self) -> None:
        """Ctrl-C. It also drops the input and the output that wait."""
        self._typeahead.clear()
        self._discard_input()
        self._command.stdout.read()
        self._reported = BUSY
        jobs.signal_foreground(self.kernel, self.task, self.session, Signal.INT)

    def suspend(self) -> None:
        """Ctrl-Z."""
        self._reported = BUSY
        jobs.signal_foreground(self.kernel, self.task, self.session, Signal.TSTP)

    def set_raw(self, process: Process, *, is_raw: bool) -> None:
        """Start or end raw mode."""
        if is_raw:
            self.raw_reader, self._has_raw_output = process, True
        elif self.raw_reader is process:
            self.raw_reader = None
            self._discard_input()

    def notify(self, message: str) -> None:
        """Show a message of the simulator."""
        self.events.append(Output(f"cluster-viz: {message}\n"))

    def poll(self) -> list[Event]:
        """Return what has happened since the last call. Raises Blocked if that is nothing."""
        text = self._screen.show(self._command.stdout.read(OUTPUT_BYTES), is_raw=self._has_raw_output)
        if self._command.stdout.file.buffer:
            return [Output(text)]
        self._has_raw_output = self._is_raw()
        if (mode := self._advance()).mode == Mode.COMMAND:
            text += self._screen.flush()
        events: list[Event] = [*[Output(text)] * bool(text), *self.events]
        self.events = []
        if self._command.status is not None:
            events.append(Exited(self._command.status))
        elif mode != self._reported:
            events.append(mode)
            self._reported = mode
        if not events:
            raise Blocked
        return events

    def close(self) -> None:
        """End every process of the terminal, including its background jobs."""
        outside.signal_session(self.kernel, self.task, self.session, Signal.KILL)
        self.kernel.prompts.pop(self._key, None)
        self._command.close()

    def _start(self, *argv: str) -> None:
        self._command = outside.Command(self.kernel, self.task, argv, stdin=True, tty=True)
        self._key = self._command.process.fds["0"]

    def _advance(self) -> ModeChanged:
        """Give a waiting shell its next line, and return the mode."""
        if self._command.status is not None and self._bashrc_notice and self.task.id in self.kernel.tasks:
            self.notify(self._bashrc_notice)
            self._bashrc_notice = ""
            self.close()
            self._start("bash", "--norc")
        if self._is_raw():
            return ModeChanged(Mode.RAW)
        if (prompt := self._prompt()) is None:
            return ModeChanged(Mode.INPUT) if any(map(self._waits_for_input, self.task.state.processes)) else BUSY
        if not self._waits_for_input(self.task.processes[prompt.pid]):
            return BUSY
        self._bashrc_notice = ""
        if not self._typeahead:
            mode = Mode.CONTINUATION if prompt.is_continuation else Mode.COMMAND
            return ModeChanged(mode, with_colors(to_text(prompt.text)))
        text = self._typeahead.take(is_continuation=prompt.is_continuation)
        history.add(self.files, text, is_continuation=prompt.is_continuation)
        self.on_line(text, prompt.is_continuation)
        self._send(f"{text}\n")
        return BUSY

    def _waits_for_input(self, process: Process) -> bool:
        return jobs.waits_for(self.kernel, process, self._key)

    def _prompt(self) -> Prompt | None:
        prompt = self.kernel.prompts.get(self._key)
        if prompt is not None and prompt.pid not in self.task.processes:
            del self.kernel.prompts[self._key]
            return None
        return prompt

    def _is_raw(self) -> bool:
        if self.raw_reader is not None and self.raw_reader.status is not None:
            self.set_raw(self.raw_reader, is_raw=False)
        return self.raw_reader is not None

    def _send(self, text: str) -> None:
        self._reported = BUSY
        self._command.stdin.write(from_text(text))

    def _discard_input(self) -> None:
        if (file := self.task.state.open_files.get(self._key)) is not None:
            streams.take(self.kernel, file, len(file.buffer))
