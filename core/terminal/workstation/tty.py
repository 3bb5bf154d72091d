"""The kernel's side of a terminal: its shell, its input and its output. Every method runs in a slice."""

import re
from collections.abc import Callable

from core.lib.kube.streams import COMPLETE, ENTER, REQUEST
from core.lib.language import marked, tr
from core.linux.kernel import jobs, outside, streams
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import Signal
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.state import Process
from core.linux.kernel.terminal import END_OF_FILE
from core.terminal.workstation import history
from core.terminal.workstation.command_errors import CommandErrors
from core.terminal.workstation.command_results import CommandResults
from core.terminal.workstation.events import Event, Exited, HistoryChanged, Mode, ModeChanged, Output, RemoteModeChanged
from core.terminal.workstation.history_expansion import ExpansionError, expand
from core.terminal.workstation.kernel import Prompt, WorkstationKernel
from core.terminal.workstation.limits import PASTED_MAX
from core.terminal.workstation.remote import Remote, requests
from core.terminal.workstation.screen import Screen, printable, with_colors
from core.terminal.workstation.typeahead import Typeahead, clean
from core.terminal.workstation.watched_shell import WatchedShell

OUTPUT_BYTES = 8 << 10  # of one event: little, so that the page is never far behind when you press Ctrl-C
BUSY, RAW = ModeChanged(Mode.BUSY), ModeChanged(Mode.RAW)
TOO_LONG = marked("the text was dropped, because you can paste at most {size} MiB")
BROKEN_BASHRC = marked("~/.bashrc ended the shell, so this shell has not read it")
SHELL_SETTING = re.compile(r"PS\d|PROMPT_COMMAND|IFS|ENV|BASH\w*|HIST\w+|\w*(EDITOR|PAGER)|VISUAL")


class Tty:
    """Starts bash. Raises SystemCallError. `raw_reader` is the process that has asked for raw mode.

    `on_line` gets each line that a shell reads at its prompt, and whether it continues a command. For a local shell,
    `on_local_line` can take its place and keep the history. The next prompt waits while `is_held` returns True.
    """

    def __init__(
        self,
        kernel: WorkstationKernel,
        on_line: Callable[[str, bool], None],
        is_held: Callable[[], bool] = lambda: False,
        on_local_line: Callable[[str, bool, FileSystem], None] | None = None,
        results: CommandResults | None = None,
        watched: WatchedShell | None = None,
        errors: CommandErrors | None = None,
    ) -> None:
        self._errors = errors or CommandErrors(home_id=0)
        self._results = results or CommandResults()
        self._watched = watched or WatchedShell()
        self.on_line, self._is_held, self._on_local_line = on_line, is_held, on_local_line
        self.kernel, self.task = kernel, kernel.task
        self.events: list[Event] = []
        self.has_editor = True  # whether its client can edit a file
        self.raw_reader: Process | None = None
        self._screen, self._typeahead = Screen(), Typeahead()
        self.remote = Remote()
        self._reported: ModeChanged | RemoteModeChanged = BUSY
        self._recalled: str | None = ""  # the place whose history the page has, or None if that is out of date
        self._has_raw_output = self._is_line_shown = False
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

    def set_environment(self, variables: dict[str, str]) -> None:
        """Give the first shell the variables of a demo, except those that configure the shell. Its own take precedence."""
        added = {name: value for name, value in variables.items() if not SHELL_SETTING.fullmatch(name)}
        self._command.process.env = added | {"TERM": "xterm", **self.task.spec.env}

    def enter(self, text: str) -> None:
        """Pass lines to the program that waits for input, or else to the shell."""
        if self._reported.mode == Mode.INPUT and self._prompt() is None:
            self._results.see_input()
            self._send(clean(text).removesuffix("\n") + "\n")
        else:
            if not self._typeahead.add(text):
                self.notify(self._too_long)
            self._is_line_shown = True
            self._expect_mode()

    def end_input(self) -> None:
        """Ctrl-D."""
        (self.press if self._is_raw() else self._send)(END_OF_FILE)

    def press(self, keys: str) -> None:
        """Pass keys to the program that has asked for raw mode."""
        if self._is_raw() and not self._command.stdin.is_full:
            if "\x03" in keys:
                self._typeahead.clear()
            self._send_remote(from_text(keys.replace(REQUEST.decode(), "")))

    def request_completion(self, line: str) -> bool:
        """Ask the remote shell to complete a line. Return False if the terminal has no session."""
        if self._is_raw() and not self._command.stdin.is_full:
            self._command.stdin.write(requests(line, COMPLETE))
        return self._is_raw()

    def set_remote(self, place: str, mode: Mode, shell: str, status: int = 0) -> None:
        """Record what the remote terminal waits for."""
        if self._is_raw():
            self.remote.place, self.remote.mode, self.remote.expands = place, mode, shell == "bash"
            self.remote.status = status

    def history_of(self, place: str) -> list[str]:
        """Return the commands of a node or a Pod, or without a place those of the workstation."""
        return list(self.remote.history_of(place)) if place else history.read(self.files)

    def forget_history(self, place: str) -> None:
        """Clear the history of a node or a Pod. The page gets the new history at the next prompt."""
        self.remote.history_of(place).clear()
        self._recalled = None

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
            self.raw_reader, self.remote.mode = None, Mode.BUSY
            self._discard_input()

    def notify(self, message: str) -> None:
        """Show a message of the simulator."""
        self.events.append(Output(f"cluster-viz: {message}\n"))

    def poll(self) -> list[Event]:
        """Return what has happened since the last call. Raises Blocked if that is nothing."""
        text = self._screen.show(self._command.stdout.read(OUTPUT_BYTES), is_raw=self._has_raw_output)
        self._results.see_output(text)
        self._watched.see_output(text)
        self._errors.see_output(text)
        if self._command.stdout.file.buffer:
            return [Output(text)]
        self._has_raw_output = self._is_raw()
        remote_mode = self.remote.mode
        if (mode := self._advance()).mode == Mode.COMMAND:
            text += self._screen.flush()
            self._report_history()
        events: list[Event] = [*[Output(text)] * bool(text), *self.events]
        self.events = []
        if self._command.status is not None:
            events.append(Exited(self._command.status))
        elif mode != self._reported:
            events.append(mode)
            self._reported = mode
        if not events and remote_mode == self.remote.mode:  # otherwise the session has a line to read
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

    def _advance(self) -> ModeChanged | RemoteModeChanged:
        """Give a waiting shell its next line, and return the mode."""
        if self._command.status is not None and self._bashrc_notice and self.task.id in self.kernel.tasks:
            self.notify(self._bashrc_notice)
            self._bashrc_notice = ""
            self.close()
            self._start("bash", "--norc")
        if self._is_raw():
            return self._advance_remote()
        if (prompt := self._prompt()) is None:
            return ModeChanged(Mode.INPUT) if any(map(self._waits_for_input, self.task.state.processes)) else BUSY
        if not self._waits_for_input(self.task.processes[prompt.pid]):
            return BUSY
        self._bashrc_notice = ""
        if not prompt.is_continuation:
            status = self.task.processes[prompt.pid].state.get("status", 0)
            self._results.end(status, is_on_node=False)
            self._watched.end(status, is_remote=False)
            self._errors.end(status)
        if self._is_held():
            return BUSY
        if not self._typeahead:
            mode = Mode.CONTINUATION if prompt.is_continuation else Mode.COMMAND
            return ModeChanged(mode, with_colors(to_text(prompt.text)))
        text = self._take_line("", is_continuation=prompt.is_continuation, expands=True)
        if self._on_local_line:
            self._on_local_line(text, prompt.is_continuation, self.files)
        else:
            history.add(self.files, text, is_continuation=prompt.is_continuation)
            self.on_line(text, prompt.is_continuation)
        self._watched.read_line(text, "", is_continuation=prompt.is_continuation)
        self._errors.read_line(text, is_continuation=prompt.is_continuation)
        self._send(f"{text}\n")
        return BUSY

    def _advance_remote(self) -> ModeChanged | RemoteModeChanged:
        remote = self.remote
        if self._reported != RAW and not isinstance(self._reported, RemoteModeChanged):
            return RAW
        if remote.mode == Mode.COMMAND and not remote.is_container:
            self._results.end(remote.status, is_on_node=True)
        if remote.mode == Mode.COMMAND:
            self._watched.end(remote.status, is_remote=True)
        if remote.mode == Mode.COMMAND and self._is_held():
            return RAW
        if self._typeahead and remote.mode in (Mode.COMMAND, Mode.CONTINUATION):
            is_continuation = remote.mode == Mode.CONTINUATION
            text = self._take_line(remote.place, is_continuation=is_continuation, expands=remote.expands)
            remote.remember(text, is_continuation=is_continuation)
            self._watched.read_line(text, remote.place, is_continuation=is_continuation)
            if remote.is_container:
                self._results.see_container_line(text)
            self._send(f"{text}\n")
        return RAW if remote.mode == Mode.BUSY else RemoteModeChanged(remote.mode)

    def _take_line(self, place: str, *, is_continuation: bool, expands: bool) -> str:
        """Return the next line for a shell, with `!!` and the like expanded."""
        typed = self._typeahead.take(is_continuation=is_continuation)
        if place and not self._is_line_shown:  # the remote shell has printed another prompt
            self.events.append(Output(f"{printable(typed)}\n"))
        self._is_line_shown = False
        if is_continuation or not expands or not ("!" in typed or typed.startswith("^")):
            return typed
        try:
            text = shown = expand(typed, self.history_of(place))
        except ExpansionError as error:
            text, shown = "", f"bash: {error}"
        if text != typed:
            self.events.append(Output(f"{printable(shown)}\n"))
            self._recalled = None
        return text

    def _report_history(self) -> None:
        place = self.remote.place if self._is_raw() else ""
        if place != self._recalled:
            self._recalled = place
            self.events.append(HistoryChanged(self.history_of(place)))

    def _expect_mode(self) -> None:
        """After it has sent input, the page takes the terminal to be busy."""
        self._reported = RAW if self._reported == RAW or isinstance(self._reported, RemoteModeChanged) else BUSY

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
        if self._is_raw():
            self._send_remote(requests(text, ENTER))
        else:
            self._reported = BUSY
            self._command.stdin.write(from_text(text))

    def _send_remote(self, data: str) -> None:
        if data:
            self._results.see_input()
            self._expect_mode()
            self.remote.mode = Mode.BUSY
            self._command.stdin.write(data)

    def _discard_input(self) -> None:
        if (file := self.task.state.open_files.get(self._key)) is not None:
            streams.take(self.kernel, file, len(file.buffer))
