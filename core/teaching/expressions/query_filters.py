"""Derives from the syntax tree of an expression which entries of `journal` or `history` it needs.

While the dashboard is open, a cluster journals every heartbeat, and goals are checked after every change. Most
expressions start like `journal.exists(e, e.kind == 'fault' && …`, and give the same result if they see only the
matching entries.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from core.lib.apimachinery.cel.parser import parse
from core.lib.apimachinery.cel.tree import Kind, Node

QueryFilter = dict[str, str | int]
"""Field → its required value."""

PICKING = ("exists", "exists_one", "filter")  # these ignore an entry that fails their condition


def filters_of(text: str, variable: str) -> list[QueryFilter]:
    """Return a filter for each use of `variable`. An entry that passes none is irrelevant; an empty one passes all."""
    uses = parse(text, is_standard=True).free_variables()
    return [_filter_of(parent) for name, parent in uses if name.value == variable]


def passes(entry: Mapping[str, Any], filters: Iterable[QueryFilter]) -> bool:
    """Whether an entry can affect the result. An entry that lacks the field can, because that is an error in CEL."""
    return any(all(entry.get(name, value) == value for name, value in required.items()) for required in filters)


def only(filters: list[QueryFilter], name: str) -> list[str] | None:
    """Return the values of the field `name` that can pass, or None if any value can."""
    return (
        sorted({str(required[name]) for required in filters}) if all(name in required for required in filters) else None
    )


def _filter_of(parent: Node | None) -> QueryFilter:
    """Return the filter of the node that uses the variable."""
    if parent is None or parent.kind is not Kind.MACRO or parent.value not in PICKING or len(parent.names) != 1:
        return {}
    return dict(_equalities(parent.children[1], parent.names[0]))


def _equalities(condition: Node, entry: str) -> Iterator[tuple[str, str | int]]:
    """Yield the fields of the variable `entry` that the condition requires to equal a literal."""
    match condition:
        case Node(Kind.LOGICAL, _, "&&", operands):
            for operand in operands:
                yield from _equalities(operand, entry)
        case Node(Kind.CALL, _, "_==_", (Node(Kind.SELECT, _, name, (owner,)), Node(Kind.LITERAL, _, value))):
            if owner.qualified_name == entry and type(value) in (str, int):
                yield name, value
