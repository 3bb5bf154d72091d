"""Spells out the rules of the goals `connections`, `routes` and `permissions` for their author. Pure.

The sentence of such a goal is general, because students see it. The author must compare the rules with the task's text.
"""

from collections.abc import Iterator
from typing import Any

from core.lib.language import Phrase, phrase
from core.teaching.exercise_format.access.connection_rules import ALLOW, DENY, IGNORE, KEEP
from core.teaching.material.proposals.goal_fields import ANY, Goal

CONNECTIONS = {
    ALLOW: phrase("Allowed: {rule}"),
    DENY: phrase("Blocked: {rule}"),
    KEEP: phrase("Unchanged: {rule}"),
    IGNORE: phrase("Not checked: {rule}"),
}
PERMISSIONS = {"required": phrase("Must have: {rule}"), "optional": phrase("May have: {rule}")}
ANYTHING = phrase("anything else")


def rule_lines(goal: Goal) -> list[str]:
    """Return one line for each rule, in the current language. The proof reports a malformed rule."""
    return [*_connections(goal), *_routes(goal), *_permissions(goal)]


def _connections(goal: Goal) -> Iterator[str]:
    for entry in _mappings(goal, "connections"):
        for expectation, line in CONNECTIONS.items():
            if isinstance(rule := entry.get(expectation), dict):
                ends = f"{_scope(rule.get('from'))} → {_scope(rule.get('to'))}" if rule else ANYTHING.translated()
                yield _line(line, ends, _listed(rule.get("ports")))


def _routes(goal: Goal) -> Iterator[str]:
    for rule in _mappings(goal.get("routes"), "rules"):
        address = f"{rule.get('host', '')}{rule.get('exact_path') or rule.get('path') or '/'}"
        request = ", ".join(filter(None, (address, _pairs(rule.get("headers")))))
        if rule.get("ignore"):
            yield _line(CONNECTIONS[IGNORE], request)
        else:
            target = f"service/{rule['service']}" if "service" in rule else rule.get("workload") or rule.get("status")
            yield f"{request} → {_in_namespace(str(target), rule)}"


def _permissions(goal: Goal) -> Iterator[str]:
    for name, line in PERMISSIONS.items():
        for rule in _mappings(goal.get("permissions"), name):
            targets = " ".join(filter(None, (_listed(rule.get(key)) for key in ("resources", "urls", "names"))))
            yield _line(line, f"{_listed(rule.get('verbs'))} → {_in_namespace(targets, rule)}")


def _scope(scope: Any) -> str:
    if not isinstance(scope, dict) or not scope:
        return ANYTHING.translated()
    name = scope.get("cidr") or scope.get("workload") or _pairs(scope.get("labels")) or "Pods"
    return _in_namespace(str(name), scope)


def _in_namespace(text: str, fields: Goal) -> str:
    if fields.get("namespace") == ANY:
        return phrase("{goal} (all namespaces)", goal=text).translated()
    if fields.get("namespace"):
        return phrase("{goal} (namespace {name})", goal=text, name=str(fields["namespace"])).translated()
    return text


def _line(line: Phrase, *parts: str) -> str:
    return line.format(rule=", ".join(filter(None, parts))).translated()


def _mappings(parent: Any, name: str) -> list[Goal]:
    items = parent.get(name) if isinstance(parent, dict) else None
    return [item for item in items if isinstance(item, dict)] if isinstance(items, list) else []


def _listed(values: Any) -> str:
    return ", ".join(map(str, values)) if isinstance(values, list) else str(values or "")


def _pairs(values: Any) -> str:
    return ",".join(f"{key}={value}" for key, value in values.items()) if isinstance(values, dict) else ""
