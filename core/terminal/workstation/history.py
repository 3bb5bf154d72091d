"""The command history in `~/.bash_history`. As in bash, a line with `#` and the time starts each command."""

import re
from contextlib import suppress

from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import READ, FileSystem
from core.linux.kernel.inodes import FILE
from core.terminal.workstation.image import HOME
from core.terminal.workstation.screen import printable

HISTORY = "/.bash_history"  # within the home directory
PATH = HOME + HISTORY
MODE = 0o600
COMMANDS_MAX, BYTES_MAX = 200, 32 << 10
START = re.compile(r"^(?=#\d{9,}\n)", re.MULTILINE)


def commands_in(content: str) -> list[str]:
    """Return the commands in the file's content, oldest first."""
    return [entry.partition("\n")[2].removesuffix("\n") for entry in _entries(content)]


def timed_commands(content: str) -> list[tuple[int, str]]:
    """Return the commands in the file's content with their times, oldest first."""
    entries = (entry.partition("\n") for entry in _entries(content))
    return [(int(stamp[1:20]), to_text(text.removesuffix("\n"))) for stamp, _, text in entries]


def read(files: FileSystem) -> list[str]:
    """Return the commands, oldest first."""
    return commands_in(printable(to_text(_content(files))))


def add(files: FileSystem, text: str, *, is_continuation: bool) -> None:
    """Add a command, or a line to the last one. A full home directory keeps the history as it is."""
    before = _content(files)
    if (content := extended(before, from_text(text), files.now, is_continuation=is_continuation)) == before:
        return
    with suppress(SystemCallError):
        path, _ = files.open_for_writing(PATH, truncate=False, exclusive=False, mode=MODE)
        files.truncate(path, files.write_at(path, 0, content))


def extended(content: str, line: str, now: float, *, is_continuation: bool) -> str:
    """Return the file's content after a line. Both have one character for each byte."""
    entries, data = _entries(content), f"{line}\n"
    if is_continuation and entries:
        entries[-1] += data
    elif line.strip() and not (entries and entries[-1].partition("\n")[2] == data):
        entries.append(f"#{int(now)}\n{data}")
    else:
        return content
    return content if len(entries[-1]) > BYTES_MAX // 2 else "".join(_entries("".join(entries[-COMMANDS_MAX:])))


def _entries(content: str) -> list[str]:
    return START.split(content[-BYTES_MAX:])[1:]


def _content(files: FileSystem) -> str:
    try:
        inode = files.check(PATH, READ)[1]
    except SystemCallError:
        return ""
    return inode.data if inode.kind == FILE else ""
