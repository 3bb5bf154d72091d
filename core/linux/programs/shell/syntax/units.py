"""Cuts a script into units, and caches their trees.

A *unit* is the commands of one line, with the further lines and here-documents that complete them. The shell parses and
runs one unit at a time, and stores the text of those that it still needs.
"""

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

from core.linux.programs.shell.flavors import ASH, BASH
from core.linux.programs.shell.syntax.parser import CLOSERS, Parser
from core.linux.programs.shell.syntax.tree import Node, ParseError

EMPTY_LINES = re.compile(r"(?:[ \t]*+(?:#[^\n]*+)?(?:\n|\Z))*+")
CACHED_SCRIPT_MAX = 8 << 10
CACHE_WEIGHT_MAX = 100_000  # tokens, of which each takes about 300 bytes


class Unit(NamedTuple):
    """A parsed unit, and its nodes by kind and offset."""

    root: Node
    nodes: Mapping[tuple[str, int], Node]


class Cut(NamedTuple):
    """The text of a unit without aliases, where it ends in the script, and how many tokens it has."""

    text: str
    end: int
    tokens: int


class _Cache:
    def __init__(self) -> None:
        self.units: dict[tuple[str, str], Unit] = {}
        self.weight = 0


_cache = _Cache()


def parse_unit(text: str, flavor: str) -> Unit:
    """Return the tree of a text that `cut_unit` returned."""
    if (unit := _cache.units.get((text, flavor))) is None:
        parser = Parser(text, flavor)
        unit = Unit(parser.line(), parser.nodes)
        if _cache.weight > CACHE_WEIGHT_MAX:
            _cache.units, _cache.weight = {}, 0
        _cache.units[text, flavor] = unit
        _cache.weight += parser.spent[0] + len(text) // 64
    return unit


def skip_empty_lines(script: str, position: int) -> int:
    """Return where the next unit starts."""
    found = EMPTY_LINES.match(script, position)
    return found.end() if found else position


def cut_unit(script: str, start: int, flavor: str, aliases: Mapping[str, str], may_continue: bool = False) -> Cut:
    """Return the unit at `start`. Raises ParseError."""
    cut = _cut_cached if len(script) <= CACHED_SCRIPT_MAX and not aliases else _cut
    return cut(script, start, flavor, tuple(aliases.items()), may_continue)


def _cut(script: str, start: int, flavor: str, aliases: tuple[tuple[str, str], ...], may_continue: bool) -> Cut:
    parser = Parser(script, flavor, start)
    parser.aliases, parser.may_continue = dict(aliases), may_continue
    parser.line()
    if may_continue and not parser.peek().text:
        raise ParseError(len(script))
    end = max(parser.position + len(script) - len(parser.text), start + 1)
    return Cut(parser.text[start : parser.position], end, parser.spent[0])


_cut_cached = lru_cache(maxsize=512)(_cut)


def describe_error(error: ParseError, flavor: str) -> str:
    """Return a syntax error in the words of a shell."""
    found = error.found
    if flavor == BASH:
        if found:
            return f"syntax error near unexpected token `{'newline' if found == chr(10) else found}'"
        if error.message or error.expected == ")":
            return f"unexpected EOF while looking for matching `{error.expected}'"
        return "syntax error: unexpected end of file"
    if error.message:
        text = error.message
        return (
            f"syntax error: {text if text.startswith('EOF') else text.lower()}"
            if flavor == ASH
            else f"Syntax error: {text}"
        )
    if found in ("", "\n"):
        name = "newline" if found else "end of file"
    elif re.fullmatch(r"\d*[<>].?.?", found):
        name = "redirection"
    else:
        name = f'"{found}"' if found in CLOSERS or found in ("(", "{", "!", ";", "&", "|", "&&", "||", "in") else "word"
    expecting = f' (expecting "{error.expected}")' if error.expected else ""
    return (
        f"syntax error: unexpected {name}{expecting}"
        if flavor == ASH
        else f"Syntax error: {name} unexpected{expecting}"
    )
