"""MutatingAdmissionWebhook: calls the matching mutating webhooks one after the other, and applies their JSON patches."""

from typing import Any

import orjson

from core.kubernetes.apiserver.admission.base import CONNECT, CONNECT_MUTATION, Attempt
from core.kubernetes.apiserver.admission.dynamic import DynamicPlugin, has_own_kind, replace_object, versioned
from core.kubernetes.apiserver.admission.reinvocation import Reinvocation
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, MUTATED, Verdicts
from core.kubernetes.apiserver.admission.webhooks.invocation import Invocation, invocations
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.verbs import decoding
from core.lib.apimachinery.patches import json
from core.lib.apimachinery.schema import conform
from core.lib.kube.errors import ApiError, Invalid, internal_error
from core.lib.kube.objects import Obj
from core.lib.kube.resources import SUBRESOURCES, Resource
from core.lib.kube.webhooks import MUTATING_WEBHOOKS

NO_OBJECT = 'admission webhook "{name}" attempted to modify the object, which is not supported for this operation'
NOT_APPLICABLE = '{op} operation does not apply: doc is missing path: "{path}": missing value'


class MutatingAdmissionWebhook(DynamicPlugin):
    """Calls mutating webhooks in the order of their configurations' names, and then in the order listed."""

    name = "MutatingAdmissionWebhook"
    configured_by = MUTATING_WEBHOOKS

    def mutate(self, attempt: Attempt, batch: Batch) -> None:
        """Call each matching webhook and apply its patch. Raises ApiError for a denial, a bad patch, or failing closed."""
        if not (configurations := self.configurations(attempt, batch)):
            return
        verdicts = Verdicts(batch, Stage.MUTATING, self.name)
        passes = attempt.reinvocations.setdefault(self.name, Reinvocation())
        passes.begin(attempt.obj or {})
        for invocation in invocations(configurations, attempt, verdicts):
            key = (invocation.configuration, invocation.name)
            try:
                if passes.is_due(key) and invocation.meets_conditions():
                    has_changed = _call(invocation, round_number=int(passes.output is not None))
                    passes.record(key, invocation.webhook.get("reinvocationPolicy"), has_changed=has_changed)
            except ApiError as error:
                raise verdicts.refuse(invocation.name, error) from None
        passes.end(attempt.obj or {})


def _call(invocation: Invocation, round_number: int) -> bool:
    """Return whether the webhook changed the object."""
    post, uid = invocation.prepare(round_number)
    (outcome,) = invocation.verdicts.batch.call_webhooks([post])
    if (response := invocation.accept(post, uid, outcome)) is None:
        return False
    has_changed = bool(response.patch) and _apply(invocation, response.patch)
    invocation.verdicts.note(invocation.name, MUTATED if has_changed else ADMITTED)
    return has_changed


def _apply(invocation: Invocation, patch: list[Any]) -> bool:
    """Apply a webhook's JSON patch. A patch that does not apply fails the request, whatever the `failurePolicy`."""
    attempt, row = invocation.attempt, invocation.row
    if (before := versioned(attempt, attempt.obj, row)) is None:
        raise internal_error(NO_OBJECT.format(name=invocation.name))
    if attempt.verb == CONNECT:
        raise internal_error(CONNECT_MUTATION)
    kind = row
    if has_own_kind(attempt.subresource):
        own = SUBRESOURCES[attempt.subresource]
        kind = Resource(own.group, own.version, own.kind, row.plural)
    try:
        after = decoding.unpack(orjson.dumps(_patched(before, patch)))
        decoding.accept_kind(kind, after)
        conform(kind, after)
    except ApiError as error:
        raise internal_error(error.message.rpartition(f"as a {kind.kind}: ")[2]) from None
    if after == before:
        return False
    replace_object(attempt, after, row)
    return True


def _patched(obj: Obj, patch: list[Any]) -> Obj:
    """Apply a JSON patch. The error names the operation that failed."""
    begun: list[Obj] = []

    def note(document: Any, operation: Obj) -> Obj:
        begun.append(operation)
        return operation

    try:
        return json.apply(obj, patch, note)
    except Invalid:
        if not begun:
            raise
        op, path = begun[-1]["op"], begun[-1].get("path")
        raise ApiError(
            f"testing value {path} failed: test failed" if op == "test" else NOT_APPLICABLE.format(op=op, path=path)
        ) from None
