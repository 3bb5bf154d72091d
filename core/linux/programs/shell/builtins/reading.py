"""read and mapfile."""

import re

from core.linux.kernel.errors import SIGNALED, Errno, Signal, SystemCallError
from core.linux.programs.shell import assignments, control, expansion, variables
from core.linux.programs.shell.builtins.arguments import check_name, natural, split_options
from core.linux.programs.shell.flavors import ASH, BASH, DASH, ShellError
from core.linux.programs.shell.limits import check_fields, check_size
from core.linux.programs.shell.state import Shell

KNOWN = {DASH: "rp:", ASH: "rsp:t:n:d:u:", BASH: "rsp:t:n:N:d:u:a:e"}
ESCAPED = 0x100  # is added to a character after a backslash, so that it separates no fields
UNESCAPE = {ESCAPED + code: code for code in range(ESCAPED)}


def read(shell: Shell, arguments: list[str]) -> int:
    """Read a line into variables."""
    options, names = split_options(shell, arguments, KNOWN[shell.flavor], "i" * (shell.flavor == BASH))
    if not names and shell.flavor == DASH:
        raise ShellError("arg count")
    fd, timeout = natural(shell, options.get("u", "0")), options.get("t")
    if timeout is not None and not re.fullmatch(r"[0-9]{1,9}(\.[0-9]*)?|\.[0-9]+", timeout):
        raise ShellError(f"{timeout}: invalid timeout specification")
    if "p" in options and shell.system.isatty(fd):
        shell.write_error(options["p"])
    try:
        if timeout is not None and not float(timeout):
            return int(not shell.system.poll([fd], 0))
        text, status = _read_record(shell, fd, options, None if timeout is None else float(timeout))
    except SystemCallError as error:
        text, status = "", SIGNALED + Signal.ALRM if error.errno == Errno.ETIMEDOUT and shell.flavor == BASH else 1
    shell.reads += bool(text) or not status
    separators = "" if "N" in options else expansion.separators(shell)
    if "a" in options:
        fields = _split(text, separators, len(text) + 1)
        assignments.assign_array(shell, check_name(shell, options["a"]), [(None, each) for each in fields])
    elif names:
        fields = _split(text, separators, len(names))
        for index, name in enumerate(names):
            variables.assign(shell, check_name(shell, name), fields[index] if index < len(fields) else "")
    else:
        variables.assign(shell, "REPLY", text.translate(UNESCAPE))
    return status


def _read_record(shell: Shell, fd: int, options: dict[str, str], timeout: float | None) -> tuple[str, int]:
    system, text = shell.system, ""
    end = options.get("d", "\n")[:1] or "\0"
    size = natural(shell, options.get("n") or options["N"]) if options.get("n") or options.get("N") else None
    while size is None or len(text) < size:
        if control.catches_signals(shell) and not system.poll([fd], timeout):
            if not system.once(lambda: bool(system.process.pending)):
                raise SystemCallError(Errno.ETIMEDOUT)
            return "", SIGNALED + Signal.INT if shell.interactive else 1
        piece = system.read_line(fd, timeout=timeout, end=end) if size is None else system.read(fd, 1, timeout=timeout)
        if not piece:
            return text.replace("\0", ""), 1
        is_last = piece.endswith(end) and "N" not in options
        if "r" not in options and "\\" in piece:
            system.work(piece.count("\\") >> 4)
            piece = re.sub(
                r"(?s)\\(.?)", lambda found: chr(ESCAPED + ord(found[1])) if found[1].strip("\n") else "", piece
            )
            is_last = is_last and piece.endswith(end)
        check_size(len(text := text + piece))
        if is_last:
            return text[:-1].replace("\0", ""), 0
    return text, 0


def _split(text: str, separators: str, count: int) -> list[str]:
    """Return at most `count` fields, of which the last holds the rest."""
    text = text.strip("".join(each for each in separators if each in expansion.WHITE_SPACE))
    fields: list[str] = []
    position = 0
    for found in expansion.separator_expression(separators).finditer(text):
        if len(fields) == count - 1 and found.end() < len(text):
            break
        fields.append(text[position : found.start()])
        position = found.end()
        check_fields(len(fields))
    fields += [text[position:]] * (position < len(text))
    return [field if field.isascii() else field.translate(UNESCAPE) for field in fields]


def mapfile(shell: Shell, arguments: list[str]) -> int:
    """Read all lines into an array."""
    options, names = split_options(shell, arguments, "td:u:", "nOsCc")
    end = options.get("d", "\n")[:1] or "\0"
    *lines, rest = shell.system.read_all(natural(shell, options.get("u", "0"))).split(end)
    check_fields(len(lines))
    values = [line if "t" in options or end == "\0" else line + end for line in lines] + [rest] * bool(rest)
    shell.reads += 1
    assignments.assign_array(
        shell, check_name(shell, names[0] if names else "MAPFILE"), [(None, each) for each in values]
    )
    return 0
