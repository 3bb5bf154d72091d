"""The syntax tree of an expression."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Any

from core.lib.apimachinery.cel.functions import Overload
from core.lib.apimachinery.cel.types import DYN, Type


class Kind(Enum):
    """The kinds of node. The comments give their `value` and their `children`."""

    LITERAL = auto()  # the value
    NAME = auto()  # the variable
    SELECT = auto()  # the field; the operand
    SELECT_OPTIONAL = auto()  # `a.?b`
    HAS = auto()  # `has(a.b)`
    CALL = auto()  # the function or operator, with a leading dot for a method; the receiver and the arguments
    LOGICAL = auto()  # `&&` or `||`; two or more operands
    LIST = auto()  # whether each item is optional; the items
    MAP = auto()  # whether each entry is optional; keys and values in turn
    OBJECT = auto()  # as for a map, with field names as literal keys
    MACRO = auto()  # the macro; the receiver and the expressions that follow the variables


@dataclass(slots=True, eq=False)
class Node:
    """
    at                the offset in the source at which an error is reported
    names             the variables of a macro, or the type of an object
    type, overloads   set by the type checker
    """

    kind: Kind
    at: int
    value: Any
    children: tuple[Node, ...] = ()
    names: tuple[str, ...] = ()
    type: Type = DYN
    overloads: tuple[Overload, ...] = ()
    depth: int = field(init=False)
    count: int = field(init=False)

    def __post_init__(self) -> None:
        self.depth = 1 + max((child.depth for child in self.children), default=0)
        self.count = 1 + sum(child.count for child in self.children)

    def walk(self) -> Iterator[Node]:
        """Yield this node and all below it."""
        stack = [self]
        while stack:
            yield (node := stack.pop())
            stack += node.children

    @property
    def qualified_name(self) -> str:
        """`a.b.c` for a chain of selections from a name, and otherwise an empty string."""
        if self.kind is Kind.SELECT and (prefix := self.children[0].qualified_name):
            return f"{prefix}.{self.value}"
        return self.value if self.kind is Kind.NAME else ""

    def free_variables(
        self, bound: frozenset[str] = frozenset(), parent: Node | None = None
    ) -> Iterator[tuple[Node, Node | None]]:
        """Yield each name that no macro binds, in source order, with the node whose first operand it is, if any."""
        if self.kind is Kind.NAME and self.value not in bound:
            yield self, parent
        inner = bound.union(self.names) if self.kind is Kind.MACRO else bound
        for index, child in enumerate(self.children):
            yield from child.free_variables(inner) if index else child.free_variables(bound, self)
