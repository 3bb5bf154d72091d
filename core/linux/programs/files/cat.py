"""cat, more and less: copy files to standard output."""

import re
from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.state import FILE
from core.linux.programs.options import Options, parse
from core.linux.programs.tool import Tool, program

LONG_OPTIONS = {"number": "n", "number-nonblank": "b", "squeeze-blank": "s", "show-all": "A", "show-ends": "E"}
PAGER_OPTIONS = "FINRSXir"
IMPLIED = {"A": "vET", "e": "vE", "t": "vT"}


@program
def main(tool: Tool, system: System) -> None:
    """Copy each file as its data arrives."""
    options = parse(system, "unbsvetAET", LONG_OPTIONS)
    _copy(tool, options.operands or ["-"], _flags(options))


@program
def pager(tool: Tool, system: System) -> None:
    """Copy the files without stopping after each screen."""
    _copy(tool, parse(system, PAGER_OPTIONS).operands or ["-"], "")


def _flags(options: Options) -> str:
    return "".join(IMPLIED.get(name, name) for name, _ in options.given if name != "u")


def _copy(tool: Tool, paths: Sequence[str], flags: str) -> None:
    system = tool.system
    tool.kept.update(number=0, newlines=1)
    for path in tool.each(paths):
        try:
            fd = 0 if path == "-" else system.open(path)
        except SystemCallError as error:
            tool.complain(f"can't open '{path}': {error}", f"{path}: {error}")
            continue
        if not tool.is_busybox and _is_output(system, fd):
            tool.complain(f"{path}: input file is output file")
        else:
            _copy_file(tool, path, fd, flags)
        if fd:
            system.close(fd)


def _is_output(system: System, fd: int) -> bool:
    output = system.describe(1)
    if output is None or output.kind != FILE or not output.path or system.describe(fd) != output:
        return False
    return system.stat(output.path).size > 0


def _copy_file(tool: Tool, path: str, fd: int, flags: str) -> None:
    for _ in tool.loop():
        try:
            if not (data := tool.system.read(fd)):
                is_numbered = tool.is_busybox and ("n" in flags or "b" in flags) and not tool.kept["newlines"]
                tool.system.write("\n" * is_numbered)  # BusyBox ends the last line
                tool.kept["newlines"] += is_numbered
                return
        except SystemCallError as error:
            tool.complain(f"read error: {error}", f"{path}: {error}")
            return
        try:
            tool.system.write(_decorate(tool, data, flags) if flags else data)
        except SystemCallError as error:
            tool.fail(f"write error: {error}")


def _decorate(tool: Tool, data: str, flags: str) -> str:
    """`newlines` in `kept` counts those directly before `data`."""
    kept, pieces = tool.kept, []
    tool.system.work(len(data) // 64 + data.count("\n") // 8)
    for line in re.findall(r"[^\n]*\n|[^\n]+", data):
        is_start, is_blank = kept["newlines"] > 0, line == "\n"
        kept["newlines"] = kept["newlines"] + 1 if is_blank else int(line.endswith("\n"))
        if "s" in flags and kept["newlines"] > 2:
            continue
        if is_start and (not is_blank if "b" in flags else "n" in flags):
            kept["number"] += 1
            pieces.append(f"{kept['number']:6}\t")
        pieces.append(line)
    text = "".join(pieces)
    if "v" in flags:
        text = re.sub(r"[^\t\n -~]", lambda found: _visible(ord(found[0])), text)
    return text.replace("\t", "^I" if "T" in flags else "\t").replace("\n", "$\n" if "E" in flags else "\n")


def _visible(byte: int) -> str:
    low = byte & 0x7F
    return "M-" * (byte > low) + (chr(low) if 32 <= low < 127 else f"^{chr(low ^ 64)}")
