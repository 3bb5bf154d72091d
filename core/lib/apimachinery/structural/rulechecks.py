"""Validates the `x-kubernetes-validations` of a CustomResourceDefinition: their fields, types and estimated costs."""

from collections.abc import Iterator
from typing import NamedTuple

from core.lib.apimachinery import cel
from core.lib.apimachinery.causes import Cause, Rendered, forbidden, invalid_value, not_supported, required, shown
from core.lib.apimachinery.cel.estimates import max_cost
from core.lib.apimachinery.cel.program import COMPILE_STEPS
from core.lib.apimachinery.steps import StepLimitExceeded, spend
from core.lib.apimachinery.structural.celtypes import REQUEST_MAX, type_of
from core.lib.apimachinery.structural.nodes import LIST_TYPE, RULES, Node
from core.lib.apimachinery.structural.rules import Rule, resolve_field_path, rules_of
from core.lib.kube.objects import Obj

RULE_COST_MAX = 10_000_000
SCHEMA_COST_MAX = 100_000_000
CONTRIBUTORS_MAX = 4
REASONS = ("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired")
ADVICE = (
    "try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are"
    " declared"
)
NOT_EMPTY = "must be non-empty if specified"
ONE_LINE = "must not contain line breaks"
CONTRIBUTED = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
TOTAL = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"


class Place(NamedTuple):
    """A schema that has rules.

    cardinality     how many values it can have in one object; None if a list or map above it has no limit
    uncorrelated    the path of a list above it whose old and new items cannot be matched
    """

    node: Node
    path: str
    cardinality: int | None = 1
    uncorrelated: str = ""


def check_entries(root: Node, path: str) -> Iterator[Cause]:
    """Yield the errors that do not need a compiler."""
    for place in _places(Place(root, path)):
        for index, entry in enumerate(place.node.schema[RULES]):
            yield from _check_entry(entry, place.node, f"{place.path}.{RULES}[{index}]")


def check_expressions(root: Node, path: str) -> Iterator[Cause]:
    """Compile the rules of a schema that has no other errors, and yield their errors and excessive costs."""
    costs: dict[str, int] = {}
    try:
        type_of(root, is_root=True)
        for place in _places(Place(root, path)):
            if type_of(place.node) is None:
                detail = "failed to construct type information for x-kubernetes-validations rules"
                reason = "unable to convert structural schema to CEL declarations"
                yield Cause(
                    f"{place.path}.{RULES}", "InternalError", f"Internal error: internal error: {detail}: {reason}"
                )
                continue
            for index, rule in enumerate(rules_of(place.node, is_root=place.node is root)):
                yield from _check_rule(rule, place, f"{place.path}.{RULES}[{index}]", costs)
    except StepLimitExceeded as error:
        yield forbidden(path, f"{error}: the rules are too long to compile")
    if (total := sum(costs.values())) > SCHEMA_COST_MAX:
        for field in sorted(costs, key=lambda field: -costs[field])[:CONTRIBUTORS_MAX]:
            if costs[field] >= SCHEMA_COST_MAX // 100:
                yield forbidden(field, CONTRIBUTED)
        yield forbidden(path, _excess(TOTAL, total, SCHEMA_COST_MAX))


def _places(place: Place) -> Iterator[Place]:
    node, path = place.node, place.path
    if not node.contains_rules:
        return
    if node.additional is not None:
        yield from _places(_repeated(place, node.additional, "additionalProperties", "maxProperties"))
    for name, child in sorted(node.properties.items()):
        yield from _places(place._replace(node=child, path=f"{path}.properties[{name}]"))
    if node.items is not None:
        uncorrelated = place.uncorrelated or ("" if node.schema.get(LIST_TYPE) == "map" else path)
        yield from _places(_repeated(place, node.items, "items", "maxItems")._replace(uncorrelated=uncorrelated))
    if node.schema.get(RULES):
        yield place


def _repeated(place: Place, node: Node, keyword: str, limit: str) -> Place:
    most = place.node.schema.get(limit)
    cardinality = None if most is None or place.cardinality is None else place.cardinality * max(most, 0)
    return Place(node, f"{place.path}.{keyword}", cardinality, place.uncorrelated)


def _has_line_break(text: str) -> bool:
    return "\n" in text or "\r" in text


def _check_entry(entry: Obj, node: Node, at: str) -> Iterator[Cause]:
    rule, message, field_path = (entry.get(name) or "" for name in ("rule", "message", "fieldPath"))
    if not rule.strip():
        yield required(f"{at}.rule", "rule is not specified")
    elif message.isspace():
        yield invalid_value(f"{at}.message", message, NOT_EMPTY)
    elif _has_line_break(message.strip()):
        yield invalid_value(f"{at}.message", message, ONE_LINE)
    elif _has_line_break(rule.strip()) and not message:
        yield required(f"{at}.message", "message must be specified if rule contains line breaks")
    if (entry.get("messageExpression") or "").isspace():
        yield required(f"{at}.messageExpression", "messageExpression must be non-empty if specified")
    if entry.get("reason") not in (None, *REASONS):
        yield not_supported(f"{at}.reason", entry["reason"], REASONS)
    if field_path.isspace():
        yield invalid_value(f"{at}.fieldPath", field_path, NOT_EMPTY)
    if _has_line_break(field_path):
        yield invalid_value(f"{at}.fieldPath", field_path, ONE_LINE)
    if resolve_field_path(field_path, node) is None:
        yield invalid_value(f"{at}.fieldPath", field_path, "must be a valid path")


def _check_rule(rule: Rule, place: Place, at: str, costs: dict[str, int]) -> Iterator[Cause]:
    entry = rule.entry
    spend(COMPILE_STEPS * (10 + len(entry["rule"]) + len(entry.get("messageExpression") or "")))
    problem = ""
    try:
        if rule.program.result_type != cel.BOOL:
            problem = "cel expression must evaluate to a bool"
    except cel.CompileError as error:
        problem = f"compilation failed: {error}"
    if problem:
        yield invalid_value(f"{at}.rule", _rendered(entry), problem)
    else:
        repeats = REQUEST_MAX // (rule.self_type.min_json + 1) if place.cardinality is None else place.cardinality
        yield from _check_cost(at, "rule", max_cost(rule.program.tree, rule.variables) * repeats, costs)
        if entry.get("messageExpression"):
            yield from _check_message(rule, at, costs)
    if problem or "oldSelf" not in rule.program.names:
        if entry.get("optionalOldSelf") is not None:
            detail = "may not be set if oldSelf is not used in rule"
            yield invalid_value(f"{at}.optionalOldSelf", entry["optionalOldSelf"], detail)
    elif place.uncorrelated:
        detail = f"oldSelf cannot be used on the uncorrelatable portion of the schema within {place.uncorrelated}"
        yield invalid_value(f"{at}.rule", entry["rule"], detail)


def _check_message(rule: Rule, at: str, costs: dict[str, int]) -> Iterator[Cause]:
    try:
        if rule.message_program.result_type == cel.STRING:
            yield from _check_cost(at, "messageExpression", max_cost(rule.message_program.tree, rule.variables), costs)
            return
        problem = "messageExpression must evaluate to a string"
    except cel.CompileError as error:
        problem = f"messageExpression compilation failed: {error}"
    yield invalid_value(f"{at}.messageExpression", _rendered(rule.entry), problem)


def _check_cost(at: str, name: str, cost: int, costs: dict[str, int]) -> Iterator[Cause]:
    costs[f"{at}.{name}"] = cost
    if cost > RULE_COST_MAX:
        yield forbidden(f"{at}.{name}", _excess(f"estimated {name} cost", cost, RULE_COST_MAX))


def _excess(what: str, cost: int, limit: int) -> str:
    factor = "more than 100" if cost > 100 * limit else f"{cost / limit:.{6 if cost < 1.5 * limit else 1}f}"
    return f"{what} exceeds budget by factor of {factor}x ({ADVICE})"


def _rendered(entry: Obj) -> Rendered:
    """Return a rule as Go prints its internal type."""
    zeros = {
        "rule": "",
        "message": "",
        "messageExpression": "",
        "reason": None,
        "fieldPath": "",
        "optionalOldSelf": None,
    }
    fields = ",".join(f'"{name[0].upper()}{name[1:]}":{shown(entry.get(name, zero))}' for name, zero in zeros.items())
    return Rendered("{" + fields.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026") + "}")
