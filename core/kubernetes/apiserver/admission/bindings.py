"""Finds the invocations of admission policies for a request: each matching policy, with each binding and parameter.

Reference: apiserver `pkg/admission/plugin/policy/generic/policy_dispatcher.go`.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.matching import match_resources
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.apimachinery.conversion import from_stored, stored_row
from core.lib.apimachinery.customversions import from_storage
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.resources import Resource
from core.lib.kube.selectors import object_selector
from core.lib.kube.timerecord import without_record

INVOCATIONS_MAX = 250  # of each kind of policy, for one request

TOO_MANY = "cluster-viz evaluates at most {most} combinations of a policy, a binding and a parameter for a request"
UNKNOWN_KIND = "failed to configure policy: failed to find resource referenced by paramKind: '{version}, Kind={kind}'"
BAD_BINDING = "failed to configure binding: "
NO_NAMESPACE = "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources"
NOT_NAMESPACED = "paramRef.namespace must not be provided for a cluster-scoped `paramKind`"
NO_PARAMS = "no params found for policy binding with `Deny` parameterNotFoundAction"


class Invocation(NamedTuple):
    """One evaluation of a policy.

    row       the version of the resource that the policy matched
    binding   None if the policy itself is misconfigured
    error     why it cannot be evaluated
    """

    policy: Obj
    row: Resource
    binding: Obj | None = None
    params: Obj | None = None
    error: str = ""

    @property
    def name(self) -> str:
        """The policy's name."""
        return str(self.policy["metadata"]["name"])

    @property
    def binding_name(self) -> str:
        """The name of the policy binding, or '' if there is none."""
        return self.binding["metadata"]["name"] if self.binding else ""

    @property
    def spec(self) -> Obj:
        """The policy's spec."""
        return self.policy.get("spec") or {}

    @property
    def ignores_errors(self) -> bool:
        """Whether the policy fails open."""
        return self.spec.get("failurePolicy") == "Ignore"

    @property
    def subject(self) -> str:
        """The policy and binding as error messages name them, such as `'replica-limit' with binding 'test'`."""
        return f"'{self.name}' with binding '{self.binding_name}'" if self.binding else f"'{self.name}'"


def invocations_of(policies: Sequence[Obj], resource: str, attempt: Attempt, batch: Batch) -> list[Invocation]:
    """Return the invocations in the order of the policies, and then of their bindings of `resource`. Raises Forbidden."""
    if not policies:
        return []
    bindings: dict[str, list[Obj]] = defaultdict(list)
    for binding in sorted(batch.all(resource), key=key_of):
        bindings[binding["spec"]["policyName"]].append(binding)
    every = (one for policy in policies for one in _invoke(policy, bindings[key_of(policy).name], attempt, batch))
    found = list(islice(every, INVOCATIONS_MAX + 1))
    if len(found) > INVOCATIONS_MAX:
        raise attempt.forbidden(TOO_MANY.format(most=INVOCATIONS_MAX))
    return [invocation for invocation in found if invocation is not None]


def _invoke(policy: Obj, bindings: list[Obj], attempt: Attempt, batch: Batch) -> Iterator[Invocation | None]:
    """Yield the invocations of a policy for a request, one for each matching binding and parameter.

    A binding whose optional parameters are missing yields None, because the search for them counts too.
    """
    row = match_resources(policy["spec"]["matchConstraints"], attempt, batch) if bindings else None
    if row is None:
        return
    kind = policy["spec"].get("paramKind")
    param_row = kind and batch.registry.find_by_kind(kind["apiVersion"], kind["kind"])
    if kind and param_row is None:
        version = kind["apiVersion"] if "/" in kind["apiVersion"] else f"/{kind['apiVersion']}"
        yield Invocation(policy, row, error=UNKNOWN_KIND.format(version=version, kind=kind["kind"]))
        return
    for binding in bindings:
        if match_resources(binding["spec"].get("matchResources") or {}, attempt, batch) is None:
            continue
        invocation, reference = Invocation(policy, row, binding), binding["spec"].get("paramRef")
        if not param_row or reference is None:
            yield invocation
        elif found := _with_params(invocation, param_row, reference, attempt, batch):
            yield from found
        else:
            yield None


def _with_params(
    invocation: Invocation, row: Resource, reference: Obj, attempt: Attempt, batch: Batch
) -> list[Invocation]:
    """Return an invocation for each object that a `paramRef` selects, by default in the request's namespace."""
    namespace = reference.get("namespace") or (attempt.namespace if row.namespaced else "")
    if bool(namespace) != row.namespaced:
        return [invocation._replace(error=BAD_BINDING + (NOT_NAMESPACED if namespace else NO_NAMESPACE))]
    resource = stored_row(row).name
    if reference.get("name"):
        found = list(filter(None, [batch.find(resource, namespace, reference["name"])]))
    else:
        selects = object_selector(reference.get("selector"))
        found = sorted((obj for obj in batch.all(resource, namespace) if selects(labels_of(obj))), key=key_of)
    if not found and reference.get("parameterNotFoundAction") == "Deny":
        return [invocation._replace(error=BAD_BINDING + NO_PARAMS)]
    return [invocation._replace(params=_served(row, obj)) for obj in found[: INVOCATIONS_MAX + 1]]


def _served(row: Resource, stored: Obj) -> Obj:
    return without_record(from_storage(row, stored) if isinstance(row, CustomResource) else from_stored(row, stored))
