"""Explains the errors that wrong indentation causes. It proposes to move lines only if that makes the document valid."""

import re
from collections.abc import Iterator, Sequence
from itertools import islice, pairwise
from statistics import mode
from typing import NamedTuple

from core.lib.apimachinery.yamlstream import EMPTY, pieces
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.language import marked, tr, trn
from core.terminal.kubectl.manifest.advice import with_advice
from core.terminal.kubectl.manifest.checking import check
from core.terminal.kubectl.manifest.documents import LineError

TEXT_MAX, LINES_SCANNED_MAX, CHECKS_MAX = 16_000, 6_000, 20  # the search runs while the user types
LINE = re.compile(r"( *)(- +)?(.*?)(?::(?: +(.*?))?)?(?: #.*)?")
TAB = marked("wrong indentation: YAML does not allow tabs here. Indent with spaces.")
UNDER = marked("wrong indentation: {name} belongs under {parent}.")
AT_TOP = marked("wrong indentation: {name} belongs at the top level.")
Places = dict[tuple[int, bool], str]
"""Maps an indentation, and whether a dash follows it, to the parent of a line that starts that way."""


class Line(NamedTuple):
    """`dash` is the width of `- `. A parent has its value on the following lines."""

    number: int
    indent: int
    dash: int
    name: str
    is_parent: bool


class Move(NamedTuple):
    """Shifts the lines from `first` to before `end`. `change` is what that adds to the number of misaligned lines."""

    change: int
    makes_name_a_label: bool
    first: Line
    end: int
    shift: int
    parent: str


def explained(text: str, faults: Sequence[LineError], registry: Registry = BUILT_IN) -> tuple[LineError, ...]:
    """Add advice to the errors. If indentation causes those of the first invalid document, advice replaces them."""
    faults = [with_advice(text, fault, registry) for fault in faults[:CHECKS_MAX]] + list(faults[CHECKS_MAX:])
    for before, piece in pieces(text) if faults and len(text) <= TEXT_MAX else ():
        end = before + piece.count("\n") + 1
        if before < faults[0].line <= end and (advice := _advice(piece, before, registry)):
            return advice, *(fault for fault in faults if fault.line > end)
    return tuple(faults)


def _advice(piece: str, before: int, registry: Registry) -> LineError | None:
    if not (faults := check(piece, registry)):
        return None
    texts = piece.split("\n")
    lines = list(_lines(texts))
    tabs = [line.number for line in lines if line.name.startswith("\t")]
    if tabs and check(piece.expandtabs(2), registry) != faults:
        return LineError(before + tabs[0] + 1, tr(TAB))
    steps = [child.indent - line.indent - line.dash for line, child in pairwise(lines) if line.is_parent]
    step = 4 if mode([2, 2, *filter(None, steps)]) == 4 else 2
    moves = islice(_moves(lines, faults[0].line - 1, step), LINES_SCANNED_MAX // len(texts))
    ranked = sorted(moves, key=lambda move: (move.change, move.makes_name_a_label, -move.end if move.change else 0))
    for change, _, first, end, shift, parent in ranked[:CHECKS_MAX]:
        block = texts[first.number : end]
        moved = "\n".join(" " * (len(text) - len(text.lstrip()) + shift) + text.lstrip() for text in block)
        above, below = texts[: first.number], texts[end:]
        if change > 0 or check("\n".join([*above, moved, *below]), registry):
            continue
        # A map such as `labels` accepts any key, including a misspelled field.
        if change < 0 or check("\n".join([*above, moved.replace(":", "X:", 1), *below]), registry):
            number = before + first.number + 1
            place = tr(UNDER if parent else AT_TOP, name=first.name, parent=parent)
            return LineError(number, f"{place} {_instruction(number, len(moved.rstrip().splitlines()), shift)}")
    return None


def _instruction(first: int, count: int, shift: int) -> str:
    lines = tr("lines {first} to {last}", first=first, last=first + count - 1) if count > 1 else tr("this line")
    if shift > 0:
        return trn("Move {lines} right by {count} space.", "Move {lines} right by {count} spaces.", shift, lines=lines)
    return trn("Move {lines} left by {count} space.", "Move {lines} left by {count} spaces.", -shift, lines=lines)


def _lines(texts: list[str]) -> Iterator[Line]:
    """Skip comments and the content of block scalars."""
    scalar = TEXT_MAX
    for number, text in enumerate(texts):
        found = LINE.fullmatch(text.rstrip())
        if found and not EMPTY.match(text) and len(found[1]) <= scalar:
            indent, dash, name, value = found.groups("")
            scalar = len(indent + dash * bool(value)) if (value or name).startswith(("|", ">")) else TEXT_MAX
            yield Line(number, len(indent), len(dash), name, text.partition(" #")[0].rstrip().endswith(":"))


def _places(lines: list[Line], step: int) -> Iterator[tuple[Places, bool]]:
    """Yield where each line can start, given the lines above it, and whether it starts elsewhere or repeats a key."""
    allowed = opened = {(0, False): ""}
    keys: dict[int, set[str]] = {}
    for line in lines:
        own, column = (line.indent, bool(line.dash)), line.indent + line.dash
        keys = {column: set()} | {indent: names for indent, names in keys.items() if indent <= line.indent}
        holds_quantities = allowed.get(own) in ("limits", "requests")  # the schema's error for these has no line
        yield allowed, own not in allowed or line.name in keys[column] or (holds_quantities and line.is_parent)
        keys[column].add(line.name)
        opened = {place: parent for place, parent in opened.items() if place < own}
        opened[own] = opened[column, False] = allowed.get(own, [*allowed.values()][-1])
        children = [(column + step, False), (column + step, True), (column, True)]
        allowed = dict.fromkeys(children, line.name) if line.is_parent else opened


def _moves(lines: list[Line], fault: int, step: int) -> Iterator[Move]:
    """Yield the moves that align a line with a parent above it, starting near the error."""
    places = list(_places(lines, step))
    misaligned = [index for index, (_, is_misaligned) in enumerate(places) if is_misaligned]
    suspects = misaligned[:2] or [sum(line.number < fault for line in lines)]
    for start in sorted(range(len(lines)), key=lambda index: min(abs(index - each) for each in suspects)):
        first = lines[start]
        for (indent, has_dash), parent in reversed(places[start][0].items()):
            if has_dash != bool(first.dash) or not (shift := indent - first.indent):
                continue
            moved = list(lines)
            for end, line in enumerate(lines[start:], start + 1):
                if line.indent < first.indent:
                    break
                moved[end - 1] = line._replace(indent=line.indent + shift)
                following = lines[end] if end < len(lines) else None
                if line != first and following and following.indent > max(indent, first.indent):
                    continue
                allowed, errors = zip(*_places(moved, step), strict=True)
                holder = allowed[end - 1].get((line.indent + shift, False))
                is_label = line.name in ("name", "namespace") and holder in ("labels", "annotations")
                change = sum(errors) - len(misaligned)
                yield Move(change, is_label, first, following.number if following else TEXT_MAX, shift, parent)
