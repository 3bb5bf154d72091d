"""xargs: runs a command with arguments from standard input."""

import re
import shlex
from collections.abc import Iterator
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SIGNALED, Errno, SystemCallError
from core.linux.kernel.limits import ARGUMENTS_MAX
from core.linux.programs.options import Options, parse
from core.linux.programs.tool import CANNOT_EXECUTE, NOT_FOUND, Tool, program, with_fallback

LONG_OPTIONS = {
    "null": "0",
    "no-run-if-empty": "r",
    "verbose": "t",
    "max-args": "n:",
    "max-procs": "P:",
    "delimiter": "d:",
}
COMMAND_MAX = 128 << 10  # bytes of arguments for one command
READ_SIZE = 2048
PARALLEL_MAX = 64
PART = re.compile(r"""'([^'\n]*)'|"([^"\n]*)"|\\(.?)|([^ \t\n'"\\]+)|([ \t\n])|(['"])""", re.DOTALL)
SOME_FAILED, STOPPED, KILLED = 123, 124, 125


@program
def main(tool: Tool, system: System) -> None:
    """Run the command as soon as it has enough arguments. `running` in `kept` counts the children."""
    words = ["-I{}" if word == "-i" else word for word in system.argv[1:2]] + list(system.argv[2:])
    options = parse(system, "0rtn:I:P:d:L:", LONG_OPTIONS, arguments=words, permute=False)
    text = "1" if "I" in options else options.get("n", options.get("L", str(COMMAND_MAX)))
    count = tool.integer(text, f'invalid number "{text}" for -n option', least=1)
    parallel = min(tool.integer(options.get("P", "1")) or PARALLEL_MAX, PARALLEL_MAX)
    tool.kept.update(running=0, has_run=False)
    empty = system.open("/dev/null")
    for state in tool.loop(rest="", items=[], at_end=False):
        items = state["items"]
        if (
            len(items) >= count
            or sum(len(word) + 1 for item in items for word in item) >= COMMAND_MAX
            or state["at_end"]
        ):
            is_needed = not (tool.kept["has_run"] or "r" in options or "I" in options)
            if not (items or is_needed):
                break
            _start(tool, options, [word for item in items[:count] for word in item], empty)
            del items[:count]
            _collect(tool, options, parallel - 1)
        else:
            _read(tool, options, state)
    _collect(tool, options, 0)


def _read(tool: Tool, options: Options, state: dict[str, Any]) -> None:
    """Add to the `items`, each of which is a list of arguments, and keep the `rest` of an unfinished line."""
    data = tool.system.read(0, READ_SIZE)
    delimiter = (
        "\0" if "0" in options else options.get("d").replace(r"\n", "\n").replace(r"\t", "\t").replace(r"\0", "\0")
    )
    *lines, state["rest"] = (state["rest"] + data).split(delimiter or "\n")
    if not data:
        lines, state["at_end"] = lines + [state["rest"]] * bool(state["rest"]), True
    if len(state["rest"]) > COMMAND_MAX:
        tool.fail("argument line too long")
    tool.system.work(sum(len(line) + 8 for line in lines) // 64)
    for line in lines:
        if delimiter:
            words = [line]
        elif "I" in options and tool.is_busybox:
            words = list(filter(None, [line.lstrip(" \t")]))
        else:
            words = list(_words(tool, line, splits="I" not in options))
        state["items"] += [words] * bool(words) if "L" in options else [[word] for word in words]


def _words(tool: Tool, line: str, *, splits: bool) -> Iterator[str]:
    pieces: list[str] = []
    for found in PART.finditer(line.lstrip(" \t")):
        if quote := found[6]:
            kind = "single" if quote == "'" else "double"
            hint = "by default quotes are special to xargs unless you use the -0 option"
            tool.fail(f"unmatched {kind} quote", f"unmatched {kind} quote; {hint}")
        if not (found[5] and splits):
            pieces.append(found[found.lastindex or 0])
        elif pieces:
            yield "".join(pieces)
            pieces = []
    if pieces:
        yield "".join(pieces)


def _start(tool: Tool, options: Options, arguments: list[str], stdin: int) -> None:
    system, argv, marker = tool.system, options.operands or ["echo"], options.get("I")
    if marker and sum(word.count(marker) for word in argv) * len(arguments[0]) > ARGUMENTS_MAX:
        tool.fail("argument line too long")
    argv = [word.replace(marker, arguments[0]) for word in argv] if marker else argv + arguments
    if "t" in options:
        system.print(tool.choose(" ".join(argv), shlex.join(argv)), 2)
    try:
        with_fallback(lambda words: system.spawn(words, fds={0: stdin}), argv)
    except SystemCallError as error:
        tool.fail(f"{argv[0]}: {error}", status=NOT_FOUND if error.errno == Errno.ENOENT else CANNOT_EXECUTE)
    tool.kept["running"] += 1
    tool.kept["has_run"] = True


def _collect(tool: Tool, options: Options, allowed: int) -> None:
    """Wait until no more than `allowed` commands run."""
    name = (options.operands or ["echo"])[0]
    while tool.kept["running"] > allowed and (ended := tool.system.wait()) is not None:
        tool.kept["running"] -= 1
        if ended[1] == 255:
            tool.fail(f"{name}: exited with status 255; aborting", status=STOPPED)
        if ended[1] > SIGNALED:
            tool.fail(f"{name}: terminated by signal {ended[1] - SIGNALED}", status=KILLED)
        if ended[1]:
            tool.kept["status"] = SOME_FAILED
