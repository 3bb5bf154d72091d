"""The brace expansion of bash: `a{b,c}` and `{1..5}`."""

import re
from collections.abc import Callable, Sequence

from core.linux.programs.shell.limits import check_fields, check_nesting
from core.linux.programs.shell.syntax.tree import Literal, Part

OPEN, COMMA, CLOSE = (Literal(character, False) for character in "{,}")
RANGE = re.compile(r"(?:(-?\d{1,18})\.\.(-?\d{1,18})|([a-zA-Z])\.\.([a-zA-Z]))(?:\.\.-?(\d{1,18}))?", re.ASCII)


def expand_braces(parts: Sequence[Part], work: Callable[[int], None]) -> list[list[Part]]:
    """Return the words that a word stands for."""
    atoms: list[Part] = []
    for part in parts:
        if isinstance(part, Literal) and not part.quoted:
            check_fields(len(atoms) + part.text.count(",") + part.text.count("{"))
            work(len(part.text) >> 5)
            atoms += (Literal(text, False) for text in re.split(r"([{,}])", part.text) if text)
        else:
            atoms.append(part)
    return _expand(atoms, work, 0) if OPEN in atoms else [list(parts)]


def _expand(atoms: list[Part], work: Callable[[int], None], depth: int) -> list[list[Part]]:
    check_nesting(depth)
    for start in (index for index, atom in enumerate(atoms) if atom == OPEN):
        work(len(atoms) >> 5)
        if (found := _alternatives(atoms, start)) is not None:
            middles = [
                word for each in found[0] for word in (_expand(each, work, depth + 1) if OPEN in each else [each])
            ]
            tails = _expand(atoms[found[1] + 1 :], work, depth + 1)
            check_fields(len(middles) * len(tails))
            work(len(middles) * len(tails) * (8 + len(atoms)) >> 7)
            return [atoms[:start] + middle + tail for middle in middles for tail in tails]
    return [atoms]


def _alternatives(atoms: list[Part], start: int) -> tuple[list[list[Part]], int] | None:
    """Return the alternatives in the braces that open at `start`, and where they close."""
    found: list[list[Part]] = [[]]
    depth = 0
    for index, atom in enumerate(atoms[start + 1 :], start + 1):
        if atom == CLOSE and not depth:
            if len(found) > 1:
                return found, index
            values = _range(found[0][0].text) if len(found[0]) == 1 and isinstance(found[0][0], Literal) else []
            return ([[Literal(value, True)] for value in values], index) if values else None
        depth += (atom == OPEN) - (atom == CLOSE)
        if atom == COMMA and not depth:
            found.append([])
        else:
            found[-1].append(atom)
    return None


def _range(text: str) -> list[str]:
    if not (found := RANGE.fullmatch(text)):
        return []
    first, last = (int(found[1]), int(found[2])) if found[1] else (ord(found[3]), ord(found[4]))
    direction = 1 if first <= last else -1
    numbers = range(first, last + direction, direction * (int(found[5] or 1) or 1))
    check_fields(len(numbers))
    if not found[1]:
        return [chr(number) for number in numbers]
    is_padded = any(re.match(r"-?0\d", each) for each in (found[1], found[2]))
    return [str(number).zfill(max(len(found[1]), len(found[2])) * is_padded) for number in numbers]
