"""Lists the objects that an expression or a step's subjects name. Pure."""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import NamedTuple

from core.analysis.references.model import Address
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.kube.resources import WORKLOADS
from core.teaching.expressions.compiling import RESOURCES, Expression, stored_name
from core.teaching.expressions.expression_text import source_text
from core.web.dashboard.application.objects import path_patterns

SERVICE_LABEL = '.labels["kubernetes.io/service-name"]'
ENDPOINT = re.compile(r"""(?:['"](pod|service)/|traffic\[['"])([\w-]+)/([\w.-]+)['"]""")


class Target(NamedTuple):
    """An empty `namespace` stands for any. With `is_owner`, the goal is about the Pods of the workload `name`."""

    resource: str
    namespace: str
    name: str
    is_owner: bool = False
    is_to_delete: bool = False

    def names(self, address: Address) -> bool:
        """Return whether an object is this target, or one of its Pods."""
        resource, namespace, name = address
        if namespace and self.namespace not in ("", namespace):
            return False
        if self.is_owner:
            return (
                name.startswith(f"{self.name}-") if resource == "pods" else resource in WORKLOADS and name == self.name
            )
        return (resource, name) == (self.resource, self.name)


@lru_cache(1024)
def targets_of(expression: Expression, namespace: str = "") -> tuple[Target, ...]:
    """Return the objects that an expression looks up by name, connects to or measures."""
    ends = [Target(f"{word or 'service'}s", home, name) for word, home, name in ENDPOINT.findall(expression.text)]
    return *_targets(expression.program.tree, namespace if expression.takes_namespace else "", False), *ends


def depends_on(expression: Expression, namespace: str, address: Address) -> bool:
    """Return whether a change to an object can affect an expression, directly or through a controller."""
    if named := [each for each in targets_of(expression, namespace) if each.resource == address[0]]:
        return any(each.names(address) for each in named)
    resources = {*map(stored_name, expression.resources), *re.findall(r"resource == .([\w.]+)", expression.text)}
    is_owner = address[0] in WORKLOADS and not resources.isdisjoint(("pods", "jobs.batch", "replicasets.apps"))
    return address[0] in resources or is_owner or bool(re.search(r"connect\(|traffic|endpointslices", expression.text))


def mentions(expression: Expression, address: Address) -> bool:
    """Return whether an expression has the name of a namespace, or of an object of a resource that it reads."""
    resources = {"namespaces", *map(stored_name, expression.resources)}
    return address[0] in resources and f"'{address[2]}'" in expression.text


def is_about_settings(expression: Expression) -> bool:
    """Return whether an expression reads only what a client stores, and nothing that a component makes of it."""
    return expression.names == {"objects"} and not re.search(r"pods|status|endpoint|connect\(|events", expression.text)


def subject_targets(subjects: Iterable[str], namespace: str) -> Iterator[Target]:
    """Yield the subjects that have a whole name."""
    for pattern in path_patterns(subjects):
        resource, _, key = pattern.partition("/")
        home, _, name = key.rpartition("/")
        if name and "*" not in resource + name:
            yield Target(resource, namespace if "*" in home else home, name)


def operands(node: Node, operator: str = "&&") -> tuple[Node, ...]:
    """Return the operands of a logical operator, or else the node itself."""
    return node.children if (node.kind, node.value) == (Kind.LOGICAL, operator) else (node,)


def resource_of(node: Node) -> str:
    """Return the resource of a node such as `objects.pods`, or ""."""
    name = source_text(node, {}) if node.children and node.children[0].qualified_name == "objects" else ""
    return RESOURCES.get(name, name)


def _targets(node: Node, namespace: str, is_negated: bool) -> Iterator[Target]:
    if node.kind is Kind.MACRO and node.value in ("exists", "exists_one", "filter"):
        fields, prefixes = _literals(node, "_==_"), _literals(node, ".startsWith")
        is_history = node.children[0].qualified_name == "history"
        resource = fields.get(".resource") if is_history else resource_of(node.children[0])
        home, is_to_delete = fields.get(".namespace", namespace), is_negated or fields.get(".did") == "deleted"
        if resource and ".name" in fields:
            yield Target(resource, home, fields[".name"], is_to_delete=is_to_delete)
        elif resource and SERVICE_LABEL in fields and not is_to_delete:
            yield Target("services", home, fields[SERVICE_LABEL])
        elif resource == "pods" and (owner := prefixes.get(".name", "").rsplit("-", 1)[0] or fields.get(".labels.app")):
            yield Target(resource, home, owner, True, is_to_delete)
    for child in node.children:
        yield from _targets(child, namespace, is_negated != (node.value == "!_"))


def _literals(macro: Node, operator: str) -> dict[str, str]:
    """Return each field of the macro's variable that it compares with a literal, and that literal."""
    tests = [each.children for each in operands(macro.children[1]) if (each.kind, each.value) == (Kind.CALL, operator)]
    return {
        source_text(field, {macro.names[0]: ""}).removeprefix(".metadata"): str(value.value)
        for field, value in tests
        if value.kind is Kind.LITERAL
    }
