"""Applies and undoes redirections."""

import re
from collections.abc import Sequence

from core.linux.kernel.calls.descriptors import FIRST_FREE
from core.linux.kernel.errors import MESSAGES, Errno, SystemCallError
from core.linux.kernel.inodes import FILE
from core.linux.programs.omitted_files import explain_missing_file
from core.linux.programs.shell import expansion
from core.linux.programs.shell.flavors import ASH, BASH, ENDS_COMMAND, Message, ShellError
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.tree import Redirection

MODES = {"<": "r", ">": "w", ">|": "w", ">>": "a", "<>": "+", "&>": "w", "&>>": "a", ">&": "w"}
SOCKET_PATH = re.compile(r"/dev/(tcp|udp)/([^/]+)/(\d{1,5})", re.ASCII)
CANNOT_OPEN = Message("can't open {}: {}", "cannot open {}: {}", "{}: {}")
CANNOT_CREATE = Message("can't create {}: {}", "cannot create {}: {}", "{}: {}")
NO_FILE = Message("no such file", "No such file", MESSAGES[Errno.ENOENT])
NO_DIRECTORY = Message("nonexistent directory", "Directory nonexistent", MESSAGES[Errno.ENOENT])
EXISTS = Message("can't create {}: File exists", "cannot create {}: File exists", "{}: cannot overwrite existing file")
BAD_NUMBER = Message("redir error", "Syntax error: Bad fd number", "{}: ambiguous redirect")


def redirect(shell: Shell, redirections: Sequence[Redirection]) -> None:
    """Apply redirections, and push the frame that undoes them. Raises ShellError."""
    targets = [_target(shell, each) for each in redirections]
    shell.push(["restore", [[fd, None] for fd in shell.temporary], {}])
    shell.temporary = []
    for each, target in zip(redirections, targets, strict=True):
        operator = each.operator
        if operator in ("<&", ">&") and (target == "-" or re.fullmatch(r"[0-9]{1,4}", target)):
            _duplicate(shell, None if target == "-" else int(target), each.fd)
            continue
        if operator == "<&" or (operator == ">&" and (each.fd != 1 or shell.flavor not in (ASH, BASH))):
            raise ShellError(BAD_NUMBER.of(shell.flavor, target))
        _save(shell, each.fd)
        if (opened := _open(shell, operator, target)) != each.fd:
            _duplicate(shell, opened, each.fd)
            shell.system.close(opened)
        elif opened not in shell.descriptors:
            shell.descriptors = [*shell.descriptors, opened]
        if "&" in operator:
            _duplicate(shell, 1, 2)


def restore(shell: Shell, saved: Sequence[Sequence[int | None]]) -> None:
    """Undo redirections, given each descriptor and its earlier copy."""
    for fd, copy in reversed(saved):
        assert fd is not None
        if copy is None:
            shell.system.close(fd)
            if fd in shell.descriptors:
                shell.descriptors = [each for each in shell.descriptors if each != fd]
        else:
            shell.system.dup(copy, fd)
            shell.system.close(copy)


def keep(shell: Shell) -> None:
    """Make the redirections of the current command permanent, as `exec` does."""
    if shell.stack and shell.stack[-1][0] == "restore":
        _, saved, assigned = shell.stack[-1]
        for _, copy in saved:
            if copy is not None:
                shell.system.close(copy)
        shell.stack[-1] = ["restore", [], assigned]


def _target(shell: Shell, redirection: Redirection) -> str:
    if shell.flavor != BASH or redirection.operator.startswith("<<"):
        return expansion.string(shell, redirection.target)
    found = expansion.fields(shell, [redirection.target])
    if len(found) != 1:
        raise ShellError(BAD_NUMBER.of(BASH, redirection.target.text), effect=ENDS_COMMAND)
    return found[0]


def _save(shell: Shell, fd: int) -> None:
    _, saved, assigned = shell.stack[-1]
    if all(fd != each for each, _ in saved):
        copy = shell.system.dup(fd) if shell.system.describe(fd) else None
        shell.stack[-1] = ["restore", [*saved, [fd, copy]], assigned]


def _duplicate(shell: Shell, source: int | None, fd: int) -> None:
    try:
        _save(shell, fd)
        if source is None:
            shell.system.close(fd)
        else:
            shell.system.dup(source, fd)
    except SystemCallError as error:
        raise ShellError(f"{source}: {error}", _failed(shell), ENDS_COMMAND) from None
    if fd >= FIRST_FREE:
        shell.descriptors = [each for each in shell.descriptors if each != fd] + [fd] * (source is not None)


def _failed(shell: Shell) -> int | None:
    return 1 if shell.flavor == ASH else None


def _open(shell: Shell, operator: str, target: str) -> int:
    system, flavor = shell.system, shell.flavor
    if operator.startswith("<<"):
        reader, writer = system.pipe(target + "\n" * (operator == "<<<"))
        system.close(writer)
        return reader
    if operator in (">", "&>") and "noclobber" in shell.options and system.kind_of(target) == FILE:
        raise ShellError(EXISTS.of(flavor, target), _failed(shell), ENDS_COMMAND)
    try:
        if flavor == BASH and (found := SOCKET_PATH.fullmatch(target)):
            return _connect(shell, found[1], found[2], int(found[3]))
        return system.open(target, MODES[operator])
    except SystemCallError as error:
        if error.errno == Errno.ENOENT:
            explain_missing_file(system)
        message, missing = (CANNOT_OPEN, NO_FILE) if operator == "<" else (CANNOT_CREATE, NO_DIRECTORY)
        reason = missing.of(flavor) if error.errno == Errno.ENOENT else str(error)
        raise ShellError(message.of(flavor, target, reason), _failed(shell), ENDS_COMMAND) from None


def _connect(shell: Shell, protocol: str, host: str, port: int) -> int:
    from core.linux.programs.clients.connecting import NO_NAME_SERVER, NO_SUCH_NAME
    from core.linux.programs.resolver import resolve

    try:
        addresses, problem = resolve(shell.system, host), NO_SUCH_NAME
    except SystemCallError:
        addresses, problem = [], NO_NAME_SERVER
    if not addresses:
        shell.complain(f"{host}: {problem}")
        raise SystemCallError(Errno.EINVAL)
    try:
        return shell.system.connect(addresses[0], port, protocol=protocol)
    except SystemCallError as error:
        shell.write_error(f"{shell.name}: connect: {error}\n")
        raise
