"""What a terminal reports to the page."""

from enum import StrEnum
from typing import NamedTuple


class Mode(StrEnum):
    """What the terminal does with keys."""

    COMMAND = "command"
    """The shell waits for a command."""
    CONTINUATION = "continuation"
    """The shell waits for the next line of a command."""
    INPUT = "input"
    """A program waits for a line."""
    RAW = "raw"
    """A session on a node or in a container has the terminal. `RemoteModeChanged` says what it waits for."""
    BUSY = "busy"
    """A command runs and reads nothing."""


class Output(NamedTuple):
    """Text that is safe to write to the screen."""

    text: str


class ModeChanged(NamedTuple):
    """The terminal has a new mode, or asks for another line."""

    mode: Mode
    prompt: str = ""


class RemoteModeChanged(NamedTuple):
    """In raw mode, the remote terminal has a new mode. Its prompt is the end of the output."""

    mode: Mode


class HistoryChanged(NamedTuple):
    """The commands that the line editor can recall from now on, oldest first."""

    commands: list[str]


class Page(NamedTuple):
    """More text for the pager, which opens with the first. The command waits for `Terminal.close_editor`."""

    name: str
    options: str
    text: str = ""
    is_complete: bool = False
    is_first: bool = True


class OpenPanel(NamedTuple):
    """A client without an editor for files is to open the panel with this address."""

    subject: str


class OpenEditor(NamedTuple):
    """The page is to open a file. The command waits for `Terminal.close_editor`.

    `keys` is `vim` or `nano`. `commands` are Vim's commands to run first, or for nano a line number.
    `reopen` is the command that opens it in a new shell. `is_default` means that kubectl chose the editor.
    """

    path: str
    text: str
    keys: str = "nano"
    commands: tuple[str, ...] = ()
    reopen: str = ""
    is_default: bool = False


class CloseEditor(NamedTuple):
    """The command of the editor or the pager has ended."""

    path: str


class Exited(NamedTuple):
    """The shell has ended. No event follows."""

    status: int


Event = Output | ModeChanged | RemoteModeChanged | HistoryChanged | Page | OpenPanel | OpenEditor | CloseEditor | Exited
