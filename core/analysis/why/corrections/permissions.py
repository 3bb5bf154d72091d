"""Corrects a role that misnames what it was meant to allow, or a Pod that lacks its ServiceAccount. It adds no verb."""

from collections.abc import Iterator
from typing import Any

from core.analysis.references.model import Field, Path
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import end_of
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.similarity import is_typo
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import role_key
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.kubernetes.apiserver.access.near_misses import NearMiss
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.language import tr


def with_meant_grant(view: View, clause: Clause, miss: NearMiss, call: FailedCall, caller: Obj) -> Clause:
    """Correct what keeps the nearest binding from allowing a request."""
    if not miss.is_in_scope:
        return clause
    if miss.has_permission:
        return clause if miss.has_caller else _with_account(view, clause, miss, caller)
    address = role_key(miss.binding["roleRef"], key_of(miss.binding).namespace)
    role = view.objects.get(*address)
    if not (miss.has_caller and role and BOOTSTRAPPING.keys().isdisjoint(labels_of(role))):
        return clause
    rules = range(len(role.get("rules") or ()))
    edits = [values for number in rules if (values := list(_misnamed(view, role, number, call)))]
    if len(edits) != 1:
        return clause
    (path, value), *more = edits[0]
    return with_correction(clause, Field(*address, path), value, *more)


def _misnamed(view: View, role: Obj, number: int, call: FailedCall) -> Iterator[tuple[Path, Any]]:
    """Yield the resource and the API group that a rule with the right verb needs."""
    rule, (target, slash, subresource) = role["rules"][number], call.target.partition("/")
    plural, _, group = target.partition(".")
    row, desired = view.registry.find(target), plural + slash + subresource
    if row is None or {call.verb, "*"}.isdisjoint(rule["verbs"]) or rule.get("resourceNames"):
        return
    resources = rule.get("resources") or []
    if desired not in resources:
        existing = {name.partition(".")[0] for name in view.registry.by_name}
        aliases = () if subresource else (row.kind.lower(), target)
        meant = (
            each for each in resources if each not in existing and (each.lower() in aliases or is_typo(each, desired))
        )
        if (written := next(meant, None)) is None:
            return
        yield ("rules", number, "resources", resources.index(written)), desired
    if {group, "*"}.isdisjoint(rule.get("apiGroups") or ()):
        path = "rules", number, "apiGroups"
        yield (path, [group]) if len(resources) == 1 else (end_of(role, path), group)


def _with_account(view: View, clause: Clause, miss: NearMiss, caller: Obj) -> Clause:
    """Use the only ServiceAccount of the binding, unless it belongs to other Pods."""
    if caller["spec"].get("serviceAccountName") != "default" or len(miss.subjects) != 1:
        return clause
    namespace, _, name = miss.subjects[0].partition("/")
    if namespace != key_of(caller).namespace or not view.objects.get("serviceaccounts", namespace, name):
        return clause
    if any(pod["spec"].get("serviceAccountName") == name for pod in view.objects.all("pods", namespace)):
        return clause
    field = Field.of("pods", caller, ("spec", "serviceAccountName"))
    clause = with_correction(clause, field, name, (("spec", "serviceAccount"), name))
    return with_advice(clause, tr("No Pod uses the ServiceAccount {name}. Set serviceAccountName to it.", name=name))
