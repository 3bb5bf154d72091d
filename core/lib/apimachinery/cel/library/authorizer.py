"""Kubernetes' library with which a policy asks what a user is allowed to do."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import Opaque
from core.lib.apimachinery.formats import dns_label, dns_subdomain
from core.lib.kube.requests import User, service_account

AUTHORIZER, PATH_CHECK, GROUP_CHECK, RESOURCE_CHECK, DECISION = (
    Type(f"kubernetes.authorization.{name}")
    for name in ("Authorizer", "PathCheck", "GroupCheck", "ResourceCheck", "Decision")
)
CHECK_COST = 350_000
CHECK_STEPS = 10_000

Authorize = Callable[[User, dict[str, Any]], tuple[bool, str]]
"""Takes a user and the spec of a SubjectAccessReview, and returns whether the action is allowed, and why."""


@dataclass(frozen=True, eq=False)
class Authorizer(Opaque):
    """The variable `authorizer`. `request` has the `resourceAttributes` of the request that is being admitted."""

    type_name = AUTHORIZER.name
    authorize: Authorize
    user: User
    request: Mapping[str, str] = field(default_factory=dict)

    @property
    def request_resource(self) -> Opaque:
        """The variable `authorizer.requestResource`."""
        return _ResourceCheck(self, self.request)


@dataclass(frozen=True, eq=False)
class _Check(Opaque):
    authorizer: Authorizer
    attributes: Mapping[str, Any]


class _PathCheck(_Check):
    type_name = PATH_CHECK.name


class _GroupCheck(_Check):
    type_name = GROUP_CHECK.name


class _ResourceCheck(_Check):
    type_name = RESOURCE_CHECK.name


@dataclass(frozen=True)
class _Decision(Opaque):
    type_name = DECISION.name
    is_allowed: bool
    reason: str


def _nonempty(name: str, text: str) -> dict[str, str]:
    if not text.strip():
        raise EvaluationError(f"{name} must not be empty")
    return {name: text}


def _service_account(authorizer: Authorizer, namespace: str, name: str) -> Authorizer:
    if dns_subdomain(name):
        raise EvaluationError("Invalid service account name")
    if dns_label(namespace):
        raise EvaluationError("Invalid service account namespace")
    return replace(authorizer, user=service_account(namespace, name))


def _narrow(check: _Check, attributes: Mapping[str, Any]) -> _ResourceCheck:
    return _ResourceCheck(check.authorizer, {**check.attributes, **attributes})


def _decide(check: _Check, verb: str) -> _Decision:
    kind = "nonResourceAttributes" if isinstance(check, _PathCheck) else "resourceAttributes"
    return _Decision(*check.authorizer.authorize(check.authorizer.user, {kind: {**check.attributes, "verb": verb}}))


def _declare_attribute(name: str) -> None:
    def narrow(check: _Check, text: str) -> _ResourceCheck:
        return _narrow(check, {name: {"rawSelector": text} if name.endswith("Selector") else text})

    declare(f".{name}", f"{RESOURCE_CHECK}, string -> {RESOURCE_CHECK}", narrow, steps=5)


declare(".path", f"{AUTHORIZER}, string -> {PATH_CHECK}", lambda who, path: _PathCheck(who, _nonempty("path", path)))
declare(".group", f"{AUTHORIZER}, string -> {GROUP_CHECK}", lambda who, group: _GroupCheck(who, {"group": group}))
declare(".serviceAccount", f"{AUTHORIZER}, string, string -> {AUTHORIZER}", _service_account, steps=30)
declare(
    ".resource",
    f"{GROUP_CHECK}, string -> {RESOURCE_CHECK}",
    lambda check, resource: _narrow(check, _nonempty("resource", resource)),
)
for _name in ("subresource", "namespace", "name", "fieldSelector", "labelSelector"):
    _declare_attribute(_name)
for _type in (PATH_CHECK, RESOURCE_CHECK):
    declare(".check", f"{_type}, string -> {DECISION}", _decide, lambda *_: CHECK_COST, CHECK_STEPS)
declare(".allowed", f"{DECISION} -> bool", lambda decision: decision.is_allowed)
declare(".reason", f"{DECISION} -> string", lambda decision: decision.reason)
# RBAC and the node authorizer always reach a decision.
declare(".errored", f"{DECISION} -> bool", lambda decision: False)
declare(".error", f"{DECISION} -> string", lambda decision: "")
