"""Compiles and caches label selectors and Pod affinity terms, which all Pods of one template share.

Compiled selectors are compared by their canonical text, so equal selectors share their counts in `pod_counts.py`.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import orjson

from core.lib.kube.packing import packed
from core.lib.kube.remembering import remembered
from core.lib.kube.selectors import Labels, LabelTest, object_selector

SELECTOR_MAX = 8_192  # bytes of JSON; a larger selector is not cached


@dataclass(frozen=True, slots=True)
class Selector:
    """A compiled label selector. Two selectors are equal if their canonical `text` is equal."""

    text: str
    matches: LabelTest = field(compare=False, repr=False)


EVERYTHING = Selector("everything", object_selector({}))
NOTHING = Selector("nothing", object_selector(None))


def label_selector(selector: Mapping[str, Any] | None) -> Selector:
    """Compile a LabelSelector. None matches nothing, and an empty selector matches everything."""
    if selector is None:
        return NOTHING
    return _compiled(packed(selector, orjson.OPT_SORT_KEYS))


@remembered(4096, SELECTOR_MAX)
def _compiled(text: bytes) -> Selector:
    selector = orjson.loads(text)
    if not selector.get("matchLabels") and not selector.get("matchExpressions"):
        return EVERYTHING
    return Selector(text.decode(), object_selector(selector))


@dataclass(frozen=True, slots=True)
class AffinityTerm:
    """A compiled Pod affinity or anti-affinity term: a label selector, its namespaces and a topology key."""

    topology_key: str
    namespaces: frozenset[str]
    namespace_selector: Selector
    selector: Selector
    weight: int = 0  # of a preferred term

    def matches(self, namespace: str, namespace_labels: Labels, labels: Labels) -> bool:
        """Return whether the term selects a Pod with `labels` in `namespace`."""
        if namespace not in self.namespaces and not self.namespace_selector.matches(namespace_labels):
            return False
        return self.selector.matches(labels)


@dataclass(frozen=True, slots=True)
class PodAffinity:
    """The compiled `podAffinity` and `podAntiAffinity` of a Pod, compared by their canonical `text`."""

    text: str
    required: tuple[AffinityTerm, ...] = field(compare=False)
    anti_required: tuple[AffinityTerm, ...] = field(compare=False)
    preferred: tuple[AffinityTerm, ...] = field(compare=False)  # anti-affinity with a negative weight


def pod_affinity(namespace: str, affinity: Mapping[str, Any] | None) -> PodAffinity | None:
    """Compile the inter-Pod terms of `spec.affinity`, or return None if it has none."""
    if not affinity or not (affinity.get("podAffinity") or affinity.get("podAntiAffinity")):
        return None
    parts = {name: affinity.get(name) for name in ("podAffinity", "podAntiAffinity")}
    return _pod_affinity(packed(parts, orjson.OPT_SORT_KEYS), namespace)


@remembered(2048, SELECTOR_MAX)
def _pod_affinity(text: bytes, namespace: str) -> PodAffinity:
    parts = orjson.loads(text)
    near, apart = parts["podAffinity"] or {}, parts["podAntiAffinity"] or {}
    required, preferred = (
        "requiredDuringSchedulingIgnoredDuringExecution",
        "preferredDuringSchedulingIgnoredDuringExecution",
    )
    return PodAffinity(
        f"{namespace} {text.decode()}",
        tuple(_term(namespace, term) for term in near.get(required) or ()),
        tuple(_term(namespace, term) for term in apart.get(required) or ()),
        tuple(
            _term(namespace, each["podAffinityTerm"], sign * each["weight"])
            for sign, terms in ((1, near.get(preferred)), (-1, apart.get(preferred)))
            for each in terms or ()
        ),
    )


def _term(namespace: str, term: Mapping[str, Any], weight: int = 0) -> AffinityTerm:
    # Neither namespaces nor a selector of namespaces: the pod's own namespace.
    named = frozenset(term.get("namespaces") or ())
    if not named and term.get("namespaceSelector") is None:
        named = frozenset((namespace,))
    return AffinityTerm(
        term["topologyKey"],
        named,
        label_selector(term.get("namespaceSelector")),
        label_selector(term.get("labelSelector")),
        weight,
    )
