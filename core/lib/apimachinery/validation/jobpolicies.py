"""When a Job has failed or succeeded before all its pods have: `podFailurePolicy` and `successPolicy`.

Reference: kubernetes `pkg/apis/batch/validation`, validatePodFailurePolicy and validateSuccessPolicy.
"""

import re
from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import (
    OMITTED,
    Cause,
    duplicate,
    invalid_value,
    not_supported,
    required,
    too_long,
    too_many,
)
from core.lib.apimachinery.validation.common import EXIT_CODES_MAX, EXIT_OPERATORS, at_least_zero, checked
from core.lib.kube.objects import Obj

FAILURE_ACTIONS = ("Count", "FailIndex", "FailJob", "Ignore")
CONDITION_STATES = ("False", "True", "Unknown")
FAILURE_RULES_MAX, PATTERNS_MAX, SUCCESS_RULES_MAX = 20, 20, 20
INDEXES_LETTERS_MAX = 64 * 1024
NEEDS_BUDGET = "requires the backoffLimitPerIndex to be set"
VALID = "valid values: [{values}]"
TWO_CONDITIONS = "specifying both OnExitCodes and OnPodConditions is not supported"
NO_CONDITION = "specifying one of OnExitCodes and OnPodConditions is required"
NO_CONTAINER = "must be one of the container or initContainer names in the pod template"
NO_CODES = "at least one value is required"
ZERO_CODE = "must not be 0 for the In operator"
UNORDERED = "must be ordered"
NO_SUCCESS_RULES = "at least one rules must be specified when the successPolicy is specified"
NO_SUCCESS = "at least one of succeededCount or succeededIndexes must be specified"
BAD_INDEXES = "error parsing succeededIndexes: {why}"
OVER_SPECIFIED = "must be less than or equal to {count} (the number of specified completions)"
OVER_INDEXES = "must be less than or equal to {count} (the number of indexes in the specified succeededIndexes field)"


def failure_policy(spec: Obj, field: str) -> Iterator[Cause]:
    """Rules over exit codes or conditions, each with what then happens."""
    rules = spec["podFailurePolicy"].get("rules") or []
    if len(rules) > FAILURE_RULES_MAX:
        yield too_many(f"{field}.rules", len(rules), FAILURE_RULES_MAX)
    pod = (spec.get("template") or {}).get("spec") or {}
    names = {each.get("name") for kind in ("containers", "initContainers") for each in pod.get(kind) or ()}
    for index, rule in enumerate(rules):
        yield from _failure_rule(rule, f"{field}.rules[{index}]", names, has_budget="backoffLimitPerIndex" in spec)


def _failure_rule(rule: Obj, field: str, names: set[Any], *, has_budget: bool) -> Iterator[Cause]:
    action = rule.get("action", "")
    if not action:
        yield required(f"{field}.action", _valid(FAILURE_ACTIONS))
    elif action == "FailIndex":
        if not has_budget:
            yield invalid_value(f"{field}.action", action, NEEDS_BUDGET)
    elif action not in FAILURE_ACTIONS:
        yield not_supported(f"{field}.action", action, FAILURE_ACTIONS)
    codes, patterns = rule.get("onExitCodes"), rule.get("onPodConditions") or []
    if codes is not None:
        yield from _exit_codes(codes, f"{field}.onExitCodes", names)
    if len(patterns) > PATTERNS_MAX:
        yield too_many(f"{field}.onPodConditions", len(patterns), PATTERNS_MAX)
    for index, pattern in enumerate(patterns):
        path = f"{field}.onPodConditions[{index}]"
        yield from checked(f"{path}.type", pattern.get("type", ""), formats.qualified_name)
        if pattern["status"] not in CONDITION_STATES:
            yield not_supported(f"{path}.status", pattern["status"], CONDITION_STATES)
    if codes is not None and patterns:
        yield invalid_value(field, OMITTED, TWO_CONDITIONS)
    if codes is None and not patterns:
        yield invalid_value(field, OMITTED, NO_CONDITION)


def _exit_codes(codes: Obj, field: str, names: set[Any]) -> Iterator[Cause]:
    operator, values = codes.get("operator", ""), codes.get("values") or []
    if not operator:
        yield required(f"{field}.operator", _valid(EXIT_OPERATORS))
    elif operator not in EXIT_OPERATORS:
        yield not_supported(f"{field}.operator", operator, EXIT_OPERATORS)
    if "containerName" in codes and codes["containerName"] not in names:
        yield invalid_value(f"{field}.containerName", codes["containerName"], NO_CONTAINER)
    if not values:
        yield invalid_value(f"{field}.values", codes.get("values"), NO_CODES)
    elif len(values) > EXIT_CODES_MAX:
        yield too_many(f"{field}.values", len(values), EXIT_CODES_MAX)
    seen: set[int] = set()
    for index, value in enumerate(values):
        if operator == "In" and value == 0:
            yield invalid_value(f"{field}.values[{index}]", value, ZERO_CODE)
        if value in seen:
            yield duplicate(f"{field}.values[{index}]", value)
        seen.add(value)
    if values != sorted(values):
        yield invalid_value(f"{field}.values", values, UNORDERED)


def _valid(values: tuple[str, ...]) -> str:
    return VALID.format(values=" ".join(f'"{value}"' for value in values))


def success_policy(spec: Obj, field: str) -> Iterator[Cause]:
    """Rules over indexes, each with which, or how many of them, suffice."""
    rules, completions = spec["successPolicy"].get("rules") or [], spec.get("completions", 0)
    if not rules:
        yield required(f"{field}.rules", NO_SUCCESS_RULES)
    if len(rules) > SUCCESS_RULES_MAX:
        yield too_many(f"{field}.rules", len(rules), SUCCESS_RULES_MAX)
    for index, rule in enumerate(rules):
        path, total = f"{field}.rules[{index}]", 0
        count, indexes = rule.get("succeededCount"), rule.get("succeededIndexes")
        if count is None and indexes is None:
            yield required(path, NO_SUCCESS)
        if indexes is not None:
            if len(indexes) > INDEXES_LETTERS_MAX:
                yield too_long(f"{path}.succeededIndexes", INDEXES_LETTERS_MAX)
            try:
                total = count_indexes(indexes, completions)
            except ValueError as error:
                yield invalid_value(f"{path}.succeededIndexes", indexes, BAD_INDEXES.format(why=error))
        if count is not None:
            yield from at_least_zero(f"{path}.succeededCount", count)
            if count > completions:
                yield invalid_value(f"{path}.succeededCount", count, OVER_SPECIFIED.format(count=completions))
            if indexes is not None and count > total:
                yield invalid_value(f"{path}.succeededCount", count, OVER_INDEXES.format(count=total))


def count_indexes(text: str, completions: int) -> int:
    """How many indexes `1,3-5` names. Raises ValueError, whose message says what is wrong with it."""
    total, last = 0, -1
    for part in text.split(",") if text else ():
        limits = part.split("-")
        if len(limits) > 2:
            why = "violates the requirement that an index interval can have at most two parts separated by '-'"
            raise ValueError(f'the fragment "{part}" {why}')
        numbers = [_index(limit, completions) for limit in limits]
        if len(numbers) == 2 and numbers[0] >= numbers[1]:
            raise ValueError(f"non-increasing order, previous: {numbers[0]}, current: {numbers[1]}")
        if last >= numbers[0]:
            raise ValueError(f"non-increasing order, previous: {last}, current: {numbers[0]}")
        total += numbers[-1] - numbers[0] + 1
        last = numbers[-1]
    return total


def _index(text: str, completions: int) -> int:
    if not re.fullmatch(r"[0-9]{1,10}", text):
        raise ValueError(f'cannot convert string to integer for index: "{text}"')
    if int(text) >= completions:
        raise ValueError(f'too large index: "{text}"')
    return int(text)
