"""Matches the shell's patterns, in which a backslash quotes the next character.

The text between two stars has a fixed length, and its first occurrence is always good enough. The translation to a regular
expression uses that fact and never backtracks, so a match takes at most the length of the text times that of the pattern.
"""

import re
from collections.abc import Sequence
from functools import lru_cache

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.shell.flavors import LimitError
from core.linux.programs.shell.limits import PATTERN_MAX, check_fields, check_size

ATOM = re.compile(r"\\.|\[[!^]?+\]?+(?:\[:\w+:\]|\\.|[^]]){0,256}+\]|.", re.DOTALL)
MEMBER = re.compile(r"\[:(\w+):\]|\\?(.)(?:-\\?(.))?", re.DOTALL)
WILDCARD = re.compile(r"(?:\\.|[^\\*?[])*+[*?[]", re.DOTALL)
SPECIAL = re.compile(r"[][\\*?!^-]")
CLASSES = {
    "alpha": "a-zA-Z",
    "digit": "0-9",
    "alnum": "a-zA-Z0-9",
    "upper": "A-Z",
    "lower": "a-z",
    "space": r" \t-\r",
    "blank": r" \t",
    "punct": r"!-/:-@\[-`{-~",
    "print": " -~",
    "graph": "!-~",
    "cntrl": r"\x00-\x1f\x7f",
    "xdigit": "0-9a-fA-F",
}


def escape(text: str) -> str:
    """Return a pattern that matches only `text`."""
    return SPECIAL.sub(r"\\\g<0>", text)


def _unescape(pattern: str) -> str:
    return re.sub(r"(?s)\\(.)", r"\1", pattern) if "\\" in pattern else pattern


def _translate(atom: str) -> str:
    if len(atom) < 3:
        return "." if atom == "?" else re.escape(atom[-1])
    negated, members = atom[1] in "!^", ""
    for name, first, last in MEMBER.findall(atom[1 + negated : -1]):
        if name or first <= (last or first):
            members += CLASSES.get(name, "") if name else f"\\x{ord(first):02x}-\\x{ord(last or first):02x}"
    return f"[{'^' * negated}{members}]" if members else "." if negated else "(?!)"


@lru_cache(maxsize=256)
def _compile(pattern: str, longest: bool, backward: bool) -> tuple[re.Pattern[str], re.Pattern[str]]:
    """Return the expression for a pattern, and that for its text before the first star."""
    segments = [""]
    for atom in ATOM.findall(pattern)[:: -1 if backward else 1]:
        if atom == "*":
            segments.append("")
        else:
            segments[-1] += _translate(atom)
    middle = "".join(f"(?>.*?{segment})" for segment in segments[1:-1] if segment)
    last = f".*{'' if longest else '?'}{segments[-1]}" if len(segments) > 1 else ""
    return re.compile(segments[0] + middle + last, re.DOTALL), re.compile(segments[0], re.DOTALL)


def _prepare(
    system: System, pattern: str, text: str, longest: bool = True, backward: bool = False
) -> tuple[re.Pattern[str], re.Pattern[str]]:
    if len(pattern) > PATTERN_MAX:
        raise LimitError(f"a pattern of the shell can hold {PATTERN_MAX} bytes")
    system.work((len(pattern) >> 3) + (len(text) * len(pattern) >> 12))
    return _compile(pattern, longest, backward)


def matches(system: System, pattern: str, text: str) -> bool:
    """Return whether a pattern matches all of `text`."""
    if not WILDCARD.match(pattern):
        return _unescape(pattern) == text
    return _prepare(system, pattern, text)[0].fullmatch(text) is not None


def affix_length(system: System, pattern: str, text: str, *, longest: bool, at_end: bool) -> int | None:
    """Return the length of the prefix or suffix that a pattern matches."""
    found = _prepare(system, pattern, text, longest, at_end)[0].match(text[::-1] if at_end else text)
    return found.end() if found else None


def replace(system: System, pattern: str, text: str, replacement: Sequence[str], *, everywhere: bool) -> str:
    """Replace the first or all of the longest matches. The match itself goes between the parts of `replacement`."""
    whole, head = _prepare(system, pattern, text)
    pieces, position, size = [], 0, 0
    while pattern and (start := head.search(text, position)) and (found := whole.match(text, start.start())):
        check_size(size := size + sum(map(len, replacement)) + (len(replacement) - 1) * (len(found[0]) + 1))
        pieces += [text[position : found.start()], found[0].join(replacement)]
        position = found.end()
        system.work(not len(pieces) % 32)
        if not everywhere or position == len(text):
            break
    return "".join(pieces) + text[position:]


def expand(system: System, pattern: str, *, hidden: bool = False) -> list[str]:
    """Return the sorted paths that match. With `hidden`, a wildcard also matches a leading dot."""

    def walk() -> list[str]:
        paths, components = [""], pattern.split("/")
        for index, component in enumerate(components):
            separator = "/" * (index < len(components) - 1)
            system.work(len(paths) >> 4)
            if WILDCARD.match(component):
                paths = [path + name + separator for path in paths for name in matching(path, component)]
                check_fields(len(paths))
            else:
                paths = [path + _unescape(component) + separator for path in paths]
        if not WILDCARD.match(components[-1]):
            paths = [path for path in paths if system.kind_of(path + "." * path.endswith("/"), follow=False)]
        return sorted(paths)

    def matching(directory: str, component: str) -> list[str]:
        try:
            found = system.listdir(directory or ".")
        except SystemCallError:
            return []
        system.work(2 + len(found) // 4)
        seen[0] += len(found)
        check_fields(seen[0])
        shows_all = hidden or component.startswith((".", "\\."))
        return [name for name in found if (shows_all or name[0] != ".") and matches(system, component, name)]

    seen = [0]
    return system.once(walk, "glob")
