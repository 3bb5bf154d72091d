"""vi, vim and nano: open a file in the page's editor, and wait until it is closed."""

import errno
import os
import posixpath
import re
import shlex
from collections.abc import Sequence

from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.inodes import FILE
from core.linux.kernel.jobs import STOPPED
from core.linux.programs.node.forwarding import EDITORS, NEW_FILE
from core.terminal.workstation.events import OpenEditor, OpenPanel, Output
from core.terminal.workstation.image import HOME
from core.terminal.workstation.limits import EDITED_BYTES
from core.terminal.workstation.screen import printable
from core.terminal.workstation.viewer import TerminalProcess, Viewer, viewing

VIMRC_LINES = 200
EDITOR_VARIABLES = ("KUBE_EDITOR", "EDITOR")
DEFAULT_FLAGS = {"nano": ("-E", "-i", "-l", "-w"), "vim": ("-f", "-n", "-N")}
"""The flags that ask for what the editor does anyway."""
NO_EDITOR = "error: a script cannot use an editor; use sed -i"
USAGE = marked("usage: {name} [+LINE] [FILE]. This opens one file in the page's editor.")
NOT_A_FILE = marked("not a regular file")
NOT_TEXT = marked("the editor opens only UTF-8 text of up to {size} KiB")
NO_DIRECTORY = marked("the directory {path} does not exist; create it with mkdir -p {path}")
EDITING = marked("Editing {path}. Close the editor to continue.")


async def edit(process: TerminalProcess) -> int:
    """Edit one file. A new file is created when you save it."""
    return await _edit(process, process.name, process.args)


async def run_editor(process: TerminalProcess, editor: str, path: str, subject: str = "") -> int | None:
    """Run the value of `$EDITOR` on a file. It can also be a command such as `sed -i s/a/b/`.

    A client that cannot edit a file opens the object `subject` in a panel, and the result is None.
    """
    try:
        command, *arguments = shlex.split(editor)
    except ValueError:
        command, arguments = "", []
    if (name := posixpath.basename(command)) in EDITORS:
        if subject and process.attachment is not None and not process.attachment.tty.has_editor:
            await process.report(OpenPanel(f"edit/{subject}"))
            return None
        return await _edit(process, name, [*arguments, path])
    await process.perform("spawn", from_text(f"{editor} {shlex.quote(path)}"))
    _, status = await process.perform("wait")
    return int(status)


async def save(viewer: Viewer, text: str, name: str, *, overwrites: bool) -> None:
    """Write the open file, or the file `name`, with the editor's permissions. Raises OSError."""
    process = viewer.process
    path = own = from_text(viewer.path.removeprefix(f"{process.node}:"))
    if name:
        expanded = process.env.get("HOME", "") + name[1:] if name.startswith("~/") else name
        path, kind = await process.perform("locate", from_text(expanded))
        if kind and path != own and not overwrites:
            raise OSError(errno.EEXIST, "File exists")
    await process.perform("replace", path, from_text(text), NEW_FILE)


async def _edit(process: TerminalProcess, program: str, arguments: Sequence[str]) -> int:
    if process.attachment is None:
        await process.write_error(f"{NO_EDITOR}\n".encode())
        return 1
    keys = "nano" if program == "nano" else "vim"
    names = [each for each in arguments if not each.startswith("+") and each not in DEFAULT_FLAGS[keys]]
    name = "".join(names)
    if not names[1:] and (directory := await _missing_directory(process, name)):
        advice = tr(NO_DIRECTORY, path=shlex.quote(printable(directory)))
        await process.write_error(f"{program}: {name}: {os.strerror(errno.ENOENT)}\ncluster-viz: {advice}\n".encode())
        return 1
    if names[1:] or name.startswith("-"):
        usage = f"{tr(USAGE, name=program)}\n".encode()
        await (process.write if name == "--help" else process.write_error)(usage)
        return 0 if name == "--help" else 2
    commands = await _vimrc(process) if keys == "vim" else []
    commands += [each[1:] or "$" for each in arguments if each.startswith("+")]
    try:
        while (status := await _show(process, name, keys, commands)) == STOPPED:
            await process.perform("suspend")
    except OSError as error:
        await process.write_error(f"{program}: {name}: {error.strerror}\n".encode())
        return 1
    return status


async def _missing_directory(process: TerminalProcess, name: str) -> str:
    """Return the directory of a file if it does not exist, or else ""."""
    if not (directory := posixpath.dirname(name)) or name.startswith("-"):
        return ""
    try:
        _, kind = await process.perform("locate", from_text(directory))
    except OSError as error:
        return directory if error.errno == errno.ENOENT else ""
    return "" if kind else directory


async def _show(process: TerminalProcess, name: str, keys: str, commands: list[str]) -> int:
    """Open the editor, and return the status with which it closes. After Ctrl-Z, the first call waits for `fg`."""
    await process.perform("locate", "/")
    path, text = await _read(process, name) if name else ("", "")
    path = f"{process.node}:{path}" if process.node and path else path
    async with viewing(process, path) as closed:
        await process.report(Output(f"{tr(EDITING, path=printable(name) or '[No Name]')}\n"))
        is_default = process.name not in EDITORS and not any(map(process.env.get, EDITOR_VARIABLES))
        await process.report(OpenEditor(path, text, keys, tuple(commands), _command_line(process), is_default))
        return await closed


def _command_line(process: TerminalProcess) -> str:
    """Return the line that starts only this process in a new shell, or "" if it is remote or reads a pipe."""
    names = filter(process.env.get, ("KUBECONFIG", *EDITOR_VARIABLES))
    variables = "".join(f"{name}={shlex.quote(process.env[name])} " for name in names)
    directory = "" if process.cwd == HOME else f"cd {shlex.quote(process.cwd)} && "
    line = directory + variables + shlex.join([process.name, *process.args])
    reads_stdin = any(re.fullmatch(r"(-f=?|--filename=)?(-|/dev/.*)", each) for each in process.args)
    return line if line.isprintable() and not process.node and not reads_stdin else ""


async def _vimrc(process: TerminalProcess) -> list[str]:
    try:
        _, text = await _read(process, f"{process.env.get('HOME', '')}/.vimrc")
    except OSError:
        return []
    return text.splitlines()[:VIMRC_LINES]


async def _read(process: TerminalProcess, name: str) -> tuple[str, str]:
    """Return the absolute path and the text. Raises OSError."""
    real, kind = await process.perform("locate", from_text(name))
    if kind not in ("", FILE):
        raise OSError(0, tr(NOT_A_FILE))
    content = await process.read_file(name) if kind else b""
    text = content.decode(errors="replace")
    if len(content) > EDITED_BYTES or "\0" in text or text.encode() != content:
        raise OSError(0, tr(NOT_TEXT, size=EDITED_BYTES >> 10))
    return to_text(real), text
