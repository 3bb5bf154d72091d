"""Finds the subjects of a link of an outage's chain that names none: the objects that make its expression true."""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from core.analysis.why.subjects import address_of
from core.lib.apimachinery.cel import CostLimitExceeded
from core.lib.apimachinery.cel.standard import DuplicateKeyError, PartEvaluator
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.steps import StepCounter, StepLimitExceeded, counting
from core.lib.kube.events import about
from core.lib.kube.objects import Key, key_of, labels_of
from core.lib.kube.wellknown import SERVICE_NAME
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import STEPS_MAX, Expression, stored_name
from core.teaching.expressions.expression_mismatch import Scope
from core.teaching.expressions.functions import added_functions
from core.teaching.expressions.variables import VARIABLES

SELECTING_MACROS = ("exists", "exists_one", "filter")
MEASURED_SERVICE = re.compile(r"""\btraffic\[\??['"]([^'"]+)['"]\]""")


def matching_subjects(expression: Expression, context: CelContext) -> list[str]:
    """Return the objects that its `exists` and `filter` select now, and the Services whose traffic it reads."""
    variables = {name: VARIABLES[name].read(context, expression) for name in expression.names}
    scope = Scope(PartEvaluator(added_functions()), variables)
    resources = {row.kind: name for name, row in reversed(context.view.registry.by_name.items())}
    subjects = [f"service/{key}" for key in MEASURED_SERVICE.findall(expression.text)]
    with suppress(StepLimitExceeded, CostLimitExceeded, DuplicateKeyError), counting(StepCounter(limit=STEPS_MAX)):
        subjects += [_subject(item, resources) for item in _selected_items(expression.program.tree, scope)]
    return list(dict.fromkeys(filter(None, subjects)))


def resource_subjects(expression: Expression) -> list[str]:
    """Return patterns for all objects of the resources that it reads. A link about a deleted object matches none."""
    return [address_of(stored_name(name), Key("", "*")) for name in sorted(expression.resources)]


def _selected_items(node: Node, scope: Scope) -> Iterator[Any]:
    if node.kind is not Kind.MACRO:
        for child in node.children:
            yield from _selected_items(child, scope)
    elif node.value in SELECTING_MACROS and len(node.names) == 1:
        source, condition = node.children
        items = scope.value(source)
        for item in items if isinstance(items, list) else ():
            if scope.bind(node.names[0], item, "").value(condition) is True:
                yield item


def _subject(item: Any, resources: dict[str, str]) -> str:
    """An Event stands for its object, an EndpointSlice for its Service, and a journal event for its node."""
    if not isinstance(item, dict):
        return ""
    if "metadata" not in item:
        return f"node/{item['node']}" if item.get("node") else ""
    kind, key = item.get("kind"), key_of(item)
    if involved := about(item):
        kind, key = involved.get("kind"), Key(involved.get("namespace", ""), involved.get("name", ""))
    elif kind == "EndpointSlice":
        kind, key = "Service", Key(key.namespace, labels_of(item).get(SERVICE_NAME, ""))
    return address_of(resources[kind], key) if kind in resources else ""
