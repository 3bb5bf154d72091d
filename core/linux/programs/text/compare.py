"""Tools that compare two files: cmp, diff and comm."""

from collections import Counter
from difflib import SequenceMatcher, unified_diff

from core.linux.kernel.calls import System
from core.linux.programs.options import Options, fail, parse
from core.linux.programs.text.inputs import Inputs, is_busybox, join_lines, split_lines

TROUBLE = 2


def cmp(system: System) -> int:
    """Name the first byte that differs."""
    options = parse(system, "s", {"silent": "s", "quiet": "s"})
    one, other = _contents(system, options)
    if one != other and "s" not in options:
        system.work(min(len(one), len(other)) // 256)
        at = next((at for at, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))
        same, (first, second) = one[:at], options.operands
        if same in (one, other):
            system.error(f"EOF on {first if same == one else second}")
        else:
            line = same.count("\n") + 1
            system.print(
                f"{first} {second} differ: {'char' if is_busybox(system) else 'byte'} {len(same) + 1}, line {line}"
            )
    return int(one != other)


def diff(system: System) -> int:
    """Print the lines that differ. BusyBox always uses the unified format."""
    options = parse(system, "uq", {"unified": "u", "brief": "q"})
    one, other = _contents(system, options)
    first, second = options.operands
    if one == other:
        return 0
    if "q" in options:
        system.print(f"Files {first} and {second} differ")
        return 1
    old, new = (_marked_lines(text) for text in (one, other))
    system.work(len(old) * len(new) // 16)
    is_unified = "u" in options or is_busybox(system)
    system.write(
        join_lines(list(unified_diff(old, new, first, second, lineterm="")) if is_unified else _normal(old, new))
    )
    return 1


def comm(system: System) -> int:
    """Print the lines of two sorted files in three columns: only in the first, only in the second, and in both."""
    options = parse(system, "123")
    one, other = (Counter(split_lines(text)) for text in _contents(system, options))
    system.work((one.total() + other.total()) // 4)
    shown = [
        lines for name, lines in zip("123", (one - other, other - one, one & other), strict=True) if name not in options
    ]
    rows = sorted((line, column) for column, lines in enumerate(shown) for line in lines.elements())
    system.write(join_lines(["\t" * column + line for line, column in rows]))
    return 0


def _contents(system: System, options: Options) -> list[str]:
    if len(options.operands) != 2:
        fail(system, "expected two files", TROUBLE)
    contents = [system.read_all(fd) for _, fd in Inputs(system, options.operands, quiet="s" in options)]
    if len(contents) != 2:
        system.exit(TROUBLE)
    return contents


def _marked_lines(text: str) -> list[str]:
    lines = split_lines(text)
    if lines and not text.endswith("\n"):
        lines[-1] += "\n\\ No newline at end of file"
    return lines


def _normal(old: list[str], new: list[str]) -> list[str]:
    def span(start: int, end: int) -> str:
        return str(end) if end - start <= 1 else f"{start + 1},{end}"

    output = []
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        if letter := {"replace": "c", "delete": "d", "insert": "a"}.get(tag):
            output += [span(old_start, old_end) + letter + span(new_start, new_end)]
            output += [f"< {line}" for line in old[old_start:old_end]] + ["---"] * (letter == "c")
            output += [f"> {line}" for line in new[new_start:new_end]]
    return output
