"""Which nodes a pod may go to by its own wish: `nodeSelector` and node affinity, compiled once.

Many pods of one template share them, and the scheduler asks them of every node; the DaemonSet controller asks the same of
each node before it makes a pod for it. Reference: component-helpers `scheduling/corev1/nodeaffinity`.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

import orjson

from core.lib.kube.checks import LABELS, Check, Field, Path, labels_field
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.remembering import remembered
from core.lib.kube.selectors import COMPARING, Labels, LabelTest, requirement

SELECTOR_MAX = 8_192  # bytes of JSON of a selector that is kept compiled


@dataclass(frozen=True, slots=True)
class NodeTerm:
    """One term of a node selector: tests of labels, and tests of fields (only `metadata.name` exists)."""

    labels: tuple[LabelTest, ...]
    fields: tuple[LabelTest, ...]
    weight: int = 0
    names: frozenset[str] | None = None  # of the only nodes it can match, when it names them (as DaemonSets do)

    def matches(self, labels: Labels, name: str) -> bool:
        """By a node's labels and its name, the only field that can be asked for."""
        if not self.labels and not self.fields:
            return False  # an empty term selects nothing
        return all(test(labels) for test in self.labels) and all(test({"metadata.name": name}) for test in self.fields)


def node_terms(terms: Iterable[Mapping[str, Any]]) -> tuple[NodeTerm, ...]:
    """The compiled terms of a NodeSelector (`nodeSelectorTerms`): one of them must match."""
    return _node_terms(orjson.dumps(list(terms), option=orjson.OPT_SORT_KEYS))


@remembered(2048, SELECTOR_MAX)
def _node_terms(text: bytes) -> tuple[NodeTerm, ...]:
    return tuple(_node_term(term) for term in orjson.loads(text))


def preferred_node_terms(preferences: Iterable[Mapping[str, Any]]) -> tuple[NodeTerm, ...]:
    """Those that weigh anything."""
    return tuple(_node_term(each["preference"], each["weight"]) for each in preferences if each["weight"])


def _node_term(term: Mapping[str, Any], weight: int = 0) -> NodeTerm:
    fields = term.get("matchFields") or ()
    named = [
        frozenset(each.get("values") or ())
        for each in fields
        if each.get("key") == "metadata.name" and each.get("operator") == "In"
    ]
    return NodeTerm(
        tuple(requirement(each, COMPARING) for each in term.get("matchExpressions") or ()),
        tuple(requirement(each, COMPARING) for each in fields),
        weight,
        frozenset.intersection(*named) if named else None,
    )


def is_wanted_node(spec: Obj, node: Obj) -> bool:
    """Whether `node` meets the nodeSelector of a pod's `spec` and one of its required terms."""
    labels = labels_of(node)
    if not (spec.get("nodeSelector") or {}).items() <= labels.items():
        return False
    affinity = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    required = affinity.get("requiredDuringSchedulingIgnoredDuringExecution")
    return required is None or any(
        term.matches(labels, node["metadata"]["name"]) for term in node_terms(required["nodeSelectorTerms"])
    )


def node_check(rule: str, path: Path, terms: list[Obj], node: Obj) -> Check:
    """Compare a node with the terms of a node selector. The check finds the labels that they ask about, or the name."""
    name = node["metadata"]["name"]
    requirements = [[*(term.get("matchExpressions") or ()), *(term.get("matchFields") or ())] for term in terms]
    desired = " | ".join(",".join(map(_requirement_text, term)) or "{}" for term in requirements)
    keys = sorted({each.get("key", "") for term in requirements for each in term})
    found = Field.of("nodes", node, (), name) if keys == ["metadata.name"] else labels_field("nodes", node, keys)
    is_met = any(term.matches(labels_of(node), name) for term in node_terms(terms))
    labels = tuple(Field.of("nodes", node, (*LABELS, key)) for key in keys)
    return Check(rule, path, desired, (found,), is_met, fields=labels)


def _requirement_text(requirement: Obj) -> str:
    key, operator, values = requirement.get("key"), requirement.get("operator"), requirement.get("values") or []
    if operator == "In" and len(values) == 1:
        return f"{key}={values[0]}"
    return f"{key} {operator} ({','.join(values)})".removesuffix(" ()")
