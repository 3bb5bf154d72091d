"""Tells a misspelled name from an object that lives outside the input. Only the latter may be supplied."""

from collections.abc import Collection, Iterable, Iterator

from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests.model import Document
from core.analysis.why.similarity import has_same_stem, is_near, is_typo
from core.lib.language import noted

CONFIGURATION = frozenset({"ConfigMap", "Secret"})

MISSPELLED = noted("{object} needs {kind} {name}, which does not exist. Did you mean {similar}?")
ELSEWHERE = noted("{object} needs {kind} {name} in its own namespace, but it is defined in {namespace}.")


def may_supply(
    plan: Plan, user: Document, path: str, missing: Document, used: Collection[str], built_in: Iterable[str] = ()
) -> bool:
    """Return whether to supply an object that `user` names at `path`. If it is a mistake, record that in the plan.

    `used` has the keys of the objects that something names, and `built_in` the names that every cluster has.
    """
    if missing.key in plan.rejected:
        return False
    values = {"object": user.title, "kind": missing.kind, "name": missing.name}
    mistakes = [
        MISSPELLED.format(similar=f"{missing.kind} {name}", **values)
        for name in built_in
        if is_typo(missing.name, name)
    ]
    for similar in _similar(plan, missing, used):
        if similar.namespace == missing.namespace:
            mistakes.append(MISSPELLED.format(similar=similar.title, **values))
        else:
            mistakes.append(ELSEWHERE.format(namespace=similar.namespace, **values))
    if mistakes:
        plan.mistakes.append(user.note(mistakes[0], path))
    return not mistakes


def _similar(plan: Plan, missing: Document, used: Collection[str]) -> Iterator[Document]:
    """An object that is in use needs a closer likeness than one that nothing names."""
    supplied = {document.key for _, document in plan.supplied}
    kinds = CONFIGURATION if missing.kind in CONFIGURATION else (missing.kind,)
    for other in plan.of_kind(*kinds):
        if other.key in supplied:
            continue
        is_unused = other.key not in used
        has_same_kind = other.kind == missing.kind
        has_same_namespace = other.namespace == missing.namespace
        if has_same_kind and has_same_namespace:
            is_alike = is_near(missing.name, other.name) or has_same_stem(missing.name, other.name)
            is_meant = is_typo(missing.name, other.name) or (is_unused and is_alike)
        else:
            is_meant = other.name == missing.name and (has_same_kind or (has_same_namespace and is_unused))
        if is_meant:
            yield other


def named(kind: str, name: str, namespace: str = "default") -> Document:
    """Return a document that has only an identity. Leave out the namespace for a kind that has none."""
    return Document({"kind": kind, "metadata": {"name": name, "namespace": namespace}})
