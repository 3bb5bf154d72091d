"""Compiles and evaluates the CEL expressions of labs, drills, game days and demo scripts."""

import re
from collections.abc import Callable, Hashable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from math import inf
from typing import Any

from core.lib.apimachinery.cel import CompileError, CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.standard import DuplicateKeyError, StandardProgram
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.steps import spend
from core.lib.kube.resources import REGISTRY
from core.lib.language import phrase
from core.teaching.expressions.functions import SIGNATURES, added_functions
from core.teaching.expressions.query_filters import QueryFilter, filters_of
from core.teaching.expressions.variables import VARIABLES

LENGTH_MAX = 1000  # characters
GENERATED_LENGTH_MAX = 20_000
STEPS_MAX = 6_000_000  # for one evaluation
ENTRY_STEPS = 200  # more for each entry of a list variable, so that a long run can still be scanned
CONNECT_STEPS = 10_000  # for each pair of sender and receiver
TOO_COSTLY = "this expression takes too long to evaluate; compare individual fields instead of whole lists"
OVER_BUDGET = "this expression exceeded its evaluation budget; avoid nested loops over `history` and `journal`"
NO_RESOURCE = phrase("unknown resource {name!r}; use the plural name, such as pods or deployments")
NO_ORDER = (
    "a map has no order, so `filter` and `map` on `{map}` give unpredictable results; use `exists`, `exists_one` "
    "or `all`, or iterate over `members`"
)

RESOURCES = {name.partition(".")[0]: name for name in reversed(REGISTRY)} | {name: name for name in REGISTRY}
"""How an expression may name a resource, as kubectl lets one: with its group or without."""
CUSTOM = re.compile(r"[a-z0-9-]+(\.[a-z0-9-]+){2,}")
"""The name of a custom resource always has its group, which contains a dot. Until it is defined, it has no objects."""
MAPS = ("objects", "parts", "roles", "answers")


class BadExpression(ValueError):
    """The expression is invalid, or too costly to evaluate."""


class NotYet(LookupError):
    """The expression reads something that does not exist, or does not exist yet."""


@dataclass(frozen=True)
class Expression:
    """A compiled expression. `place` is its file and line. It `is_generated` from a declared goal. Raises BadExpression."""

    text: str
    place: str = field(default="", compare=False)
    is_generated: bool = field(default=False, compare=False)
    _too_many_entries: dict[Hashable, int] = field(default_factory=dict, init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        length_max = GENERATED_LENGTH_MAX if self.is_generated else LENGTH_MAX
        if len(self.text) > length_max:
            raise BadExpression(f"an expression can have at most {length_max} characters, not {len(self.text)}")
        for name, parent in self.program.tree.free_variables():
            is_listed = parent is not None and parent.kind is Kind.MACRO and parent.value in ("filter", "map")
            if is_listed and name.value in MAPS:
                raise BadExpression(NO_ORDER.format(map=name.value))
        for resource in self.resources:
            stored_name(resource)

    def __getstate__(self) -> dict[str, object]:
        """Leave out the program. The process that receives the expression compiles it on first use."""
        return {"text": self.text, "place": self.place, "is_generated": self.is_generated, "_too_many_entries": {}}

    @cached_property
    def program(self) -> StandardProgram:
        """Its compiled form."""
        return _compile(self.text)

    @cached_property
    def names(self) -> frozenset[str]:
        """The variables that it reads."""
        return frozenset(name.value for name, _ in self.program.tree.free_variables() if name.value in VARIABLES)

    @cached_property
    def resources(self) -> frozenset[str]:
        """The resources whose objects it reads."""
        return frozenset(_resources(self.program.tree))

    @cached_property
    def takes_namespace(self) -> bool:
        """Whether it reads objects that have a namespace, and does not mention namespaces itself."""
        rows = [REGISTRY.get(stored_name(name)) for name in self.resources]
        is_namespaced = "history" in self.names or any(row is None or row.namespaced for row in rows)
        return is_namespaced and not re.search(r"\bnamespaces?\b", self.text)

    @cached_property
    def filters(self) -> dict[str, list[QueryFilter]]:
        """The entries of `history` and `journal` that it needs."""
        return {name: filters_of(self.text, name) for name in ("history", "journal")}

    def of(self, values: Mapping[str, Any], connect: Callable[[str, str], list[str]], run: Hashable = None) -> Any:
        """Return its value. Raises NotYet or BadExpression.

        If it has exceeded its budget in the same `run`, it fails at once unless the lists have become shorter.
        """

        @lru_cache(None)
        def counted_connect(sender: str, receiver: str) -> list[str]:
            spend(CONNECT_STEPS)
            try:
                return connect(sender, receiver)
            except (LookupError, ValueError) as error:  # includes NotYet; `&&` and `||` can absorb it
                raise EvaluationError(str(error)) from None

        lists = [*values.values(), *values.get("objects", {}).values()]
        entries = sum(len(each) for each in lists if isinstance(each, list))
        problem = OVER_BUDGET
        if entries < self._too_many_entries.get(run, inf):
            try:
                return self.program.evaluate(
                    values, added_functions(counted_connect), STEPS_MAX + ENTRY_STEPS * entries
                )
            except CostLimitExceeded:
                if run is not None:
                    self._too_many_entries[run] = entries
            except DuplicateKeyError as error:
                problem = str(error)
            except EvaluationError as error:
                raise NotYet(str(error)) from None
        raise BadExpression(f"{self.place}: {problem}" if self.place else problem)


def stored_name(name: str) -> str:
    """The full name of a resource that may have been named without its group. Raises BadExpression."""
    if name not in RESOURCES and not CUSTOM.fullmatch(name):
        raise BadExpression(NO_RESOURCE.format(name=name))
    return RESOURCES.get(name, name)


@lru_cache(512)
def _compile(text: str) -> StandardProgram:
    try:
        return StandardProgram(text, {name: variable.type for name, variable in VARIABLES.items()}, SIGNATURES)
    except CompileError as error:
        at, message = error.issues[0]
        column = max(at, 0) - text.rfind("\n", 0, max(at, 0))
        raise BadExpression(f"column {column}: {message}") from None


def _resources(tree: Node) -> Iterator[str]:
    for parent in (parent for name, parent in tree.free_variables() if name.value == "objects"):
        match parent:
            case Node(Kind.SELECT | Kind.SELECT_OPTIONAL | Kind.HAS, _, resource):
                yield resource
            case Node(Kind.CALL, _, "_[_]" | "_[?_]", (_, Node(Kind.LITERAL, _, resource))):
                yield resource
