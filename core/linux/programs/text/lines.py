"""Small tools that rearrange lines: rev, tac, nl, fold and paste."""

from itertools import cycle, islice, zip_longest

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse
from core.linux.programs.text.inputs import Inputs, count_of, join_lines, split_lines, unescape


def rev(system: System) -> int:
    """Reverse each line."""
    return Inputs(system, parse(system, "").operands).map_lines(lambda line: line[::-1])


def tac(system: System) -> int:
    """Print the lines of each file from the last to the first."""
    inputs = Inputs(system, parse(system, "").operands)
    for _, fd in inputs:
        system.write(join_lines(split_lines(system.read_all(fd))[::-1]))
    return int(inputs.failed)


def nl(system: System) -> int:
    """Number the lines that are not empty, or all with `-b a`."""
    options = parse(system, "b:w:s:")
    if options.get("b", "t") not in ("a", "t"):
        system.not_simulated(f"nl -b {options.get('b')}")
    width, separator = min(count_of(system, options.get("w", "6")), 99), options.get("s", "\t")[:99]
    inputs, number, output = Inputs(system, options.operands), 0, []
    for line in inputs.all_lines():
        is_numbered = bool(line) or options.get("b") == "a"
        number += is_numbered
        output.append(f"{number:{width}}{separator}{line}" if is_numbered else " " * (width + len(separator)))
    system.write(join_lines(output))
    return int(inputs.failed)


def fold(system: System) -> int:
    """Break lines after a number of bytes."""
    options = parse(system, "bw:", {"width": "w:"})
    if not (width := count_of(system, options.get("w", "80"))):
        fail(system, "invalid number of columns: '0'")
    inputs = Inputs(system, options.operands)
    return inputs.map_lines(lambda line: "\n".join(line[at : at + width] for at in range(0, len(line), width)))


def paste(system: System) -> int:
    """Join the lines of files side by side, or those of each file with -s."""
    options = parse(system, "sd:", {"serial": "s", "delimiters": "d:"})
    delimiters, inputs = list(unescape(options.get("d", "\t"))) or [""], Inputs(system, options.operands)
    files = [(path, split_lines(system.read_all(fd))) for path, fd in inputs]
    system.work(len(files) * max((len(lines) for _, lines in files), default=0) // 8)
    shared = [index for index, (path, _) in enumerate(files) if path == "-"]  # they take turns on standard input
    columns = [
        files[shared[0]][1][shared.index(index) :: len(shared)] if path == "-" else lines
        for index, (path, lines) in enumerate(files)
    ]
    rows = (
        [lines for _, lines in files] if "s" in options else [list(row) for row in zip_longest(*columns, fillvalue="")]
    )
    for row in rows:
        row[:-1] = map(str.__add__, row[:-1], islice(cycle(delimiters), len(row)), strict=False)
    system.write(join_lines(["".join(row) for row in rows]))
    return int(inputs.failed)
