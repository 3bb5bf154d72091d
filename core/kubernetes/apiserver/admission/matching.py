"""Decides whether a policy, a binding or a webhook applies to a request, by its rules and its selectors.

Reference: apiserver `pkg/admission/plugin/webhook/predicates`, `plugin/policy/matching`.
"""

from collections.abc import Iterable, Sequence

from core.kubernetes.apiserver.admission.base import CONNECT, Attempt
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.apimachinery.conversion import spoken_row, stored_row
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.resources import TABLE, Resource
from core.lib.kube.selectors import matches

EVERY_RESOURCE: Obj = {"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"]}


def match(criteria: Obj, rules: Sequence[Obj], attempt: Attempt, batch: Batch) -> Resource | None:
    """Return the version of the resource that one of `rules` matches, or None if the request is not selected.

    `criteria` has `namespaceSelector`, `objectSelector` and `matchPolicy`, as a webhook and `MatchResources` do.
    """
    row = _match_rules(rules, criteria, attempt, batch)
    if row is None or not _selects_namespace(criteria.get("namespaceSelector"), attempt, batch):
        return None
    selector = criteria.get("objectSelector")
    if selector and attempt.verb == CONNECT:  # its object has no labels, and the Pod's do not count
        return None
    if selector and not any(obj and matches(selector, labels_of(obj)) for obj in (attempt.obj, attempt.old)):
        return None
    return row


def match_resources(criteria: Obj, attempt: Attempt, batch: Batch) -> Resource | None:
    """`match` for a policy's `matchConstraints` or a binding's `matchResources`. No rules means every resource."""
    if _match_rules(criteria.get("excludeResourceRules") or (), criteria, attempt, batch) is not None:
        return None
    return match(criteria, criteria.get("resourceRules") or [EVERY_RESOURCE], attempt, batch)


def _match_rules(rules: Sequence[Obj], criteria: Obj, attempt: Attempt, batch: Batch) -> Resource | None:
    requested = spoken_row(attempt.row, batch.trace.request)
    if any(_matches_rule(rule, requested, attempt) for rule in rules):
        return requested
    if not rules or criteria.get("matchPolicy") == "Exact":
        return None
    others = [row for row in _versions(attempt.row) if row is not requested]
    return next((row for rule in rules for row in others if _matches_rule(rule, row, attempt)), None)


def _versions(row: Resource) -> Iterable[Resource]:
    """Return every served version of the same stored objects."""
    if isinstance(row, CustomResource):
        return (version for version in row.versions.values() if version.is_served)
    return (other for other in TABLE if stored_row(other) is row)


def _matches_rule(rule: Obj, row: Resource, attempt: Attempt) -> bool:
    names = rule.get("resourceNames")
    return (
        _lists(rule.get("operations"), attempt.verb.upper())
        and _lists(rule.get("apiGroups"), row.group)
        and _lists(rule.get("apiVersions"), row.version)
        and any(_is_resource(entry, row.plural, attempt.subresource) for entry in rule.get("resources") or ())
        and rule.get("scope", "*") in ("*", "Namespaced" if row.namespaced else "Cluster")
        and (not names or attempt.name in names)
    )


def _lists(entries: Sequence[str] | None, value: str) -> bool:
    return entries is not None and ("*" in entries or value in entries)


def _is_resource(entry: str, plural: str, subresource: str) -> bool:
    resource, _, part = entry.partition("/")
    return resource in ("*", plural) and part in ("*", subresource)


def _selects_namespace(selector: Obj | None, attempt: Attempt, batch: Batch) -> bool:
    """Return whether a `namespaceSelector` matches the request.

    A Namespace is selected by its own labels. Every other cluster-scoped object is always selected.
    """
    if not selector:
        return True
    if attempt.row.name == "namespaces":
        namespace = attempt.obj or attempt.old
    elif attempt.row.namespaced:
        namespace = batch.find("namespaces", "", attempt.namespace)
    else:
        return True
    return namespace is not None and matches(selector, labels_of(namespace))
