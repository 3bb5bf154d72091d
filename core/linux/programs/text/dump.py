"""Tools that show the bytes of a file: od, hexdump -C and xxd. They find a stray newline in a Secret."""

from collections.abc import Callable

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_bytes
from core.linux.programs.options import Options, parse
from core.linux.programs.text.inputs import ESCAPES, Inputs, count_of, join_lines

NAMED = {char: f"\\{letter}" for letter, char in ESCAPES.items() if letter != "\\"} | {"\0": "\\0"}
OD_TYPES: dict[str, Callable[[str], str]] = {
    "c": lambda char: f"{NAMED.get(char) or (char if ' ' <= char <= '~' else f'{ord(char):03o}'):>4}",
    "x1": lambda char: f" {ord(char):02x}",
    "o1": lambda char: f" {ord(char):03o}",
    "u1": lambda char: f"{ord(char):4}",
}
OD_ADDRESSES = {"o": "{:07o}", "d": "{:07}", "x": "{:06x}", "n": ""}


def od(system: System) -> int:
    """Print single bytes as characters or numbers."""
    options = parse(system, "cbvA:t:N:")
    kind = "c" if "c" in options else "o1" if "b" in options else options.get("t")
    if kind not in OD_TYPES or options.get("A", "o") not in OD_ADDRESSES:
        system.not_simulated("od with a format other than -c, -b, -t x1 and -t u1")
    address = OD_ADDRESSES[options.get("A", "o")]
    return _dump(system, options, "N", lambda at, row: address.format(at) + "".join(map(OD_TYPES[kind], row)), address)


def hexdump(system: System) -> int:
    """Print bytes in hexadecimal beside their characters."""
    options = parse(system, "Cvn:")
    if "C" not in options:
        system.not_simulated("hexdump without -C")

    def line(at: int, row: str) -> str:
        return f"{at:08x}  {to_bytes(row[:8]).hex(' '):23}  {to_bytes(row[8:]).hex(' '):23}  |{_printable(row)}|"

    return _dump(system, options, "n", line, "{:08x}")


def xxd(system: System) -> int:
    """Print bytes in hexadecimal, with -p without anything else."""
    options = parse(system, "pl:")
    options.given.append(("v", ""))
    if "p" in options:
        return _dump(system, options, "l", lambda _, row: to_bytes(row).hex(), "", width=30)
    return _dump(
        system, options, "l", lambda at, row: f"{at:08x}: {to_bytes(row).hex(' ', -2):39}  {_printable(row)}", ""
    )


def _dump(
    system: System, options: Options, limit: str, line: Callable[[int, str], str], end: str, width: int = 16
) -> int:
    inputs = Inputs(system, options.operands)
    most = count_of(system, options.get(limit)) if limit in options else None
    data = "".join(system.read_all(fd) if most is None else system.read(fd, most) for _, fd in inputs)[:most]
    system.work(len(data) // 32)
    output: list[str] = []
    for at in range(0, len(data), width):
        if "v" in options or not at or data[at : at + width] != data[at - width : at]:
            output.append(line(at, data[at : at + width]))
        elif output[-1] != "*":
            output.append("*")
    system.write(join_lines(output + [end.format(len(data))] * bool(end)))
    return int(inputs.failed)


def _printable(row: str) -> str:
    return "".join(char if " " <= char <= "~" else "." for char in row)
