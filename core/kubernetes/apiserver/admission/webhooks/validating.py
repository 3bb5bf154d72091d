"""ValidatingAdmissionWebhook: calls the matching validating webhooks in parallel, and each can deny the request."""

from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.dynamic import DynamicPlugin
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, DENIED, Verdicts
from core.kubernetes.apiserver.admission.webhooks.invocation import Invocation, invocations
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.kube.errors import ApiError
from core.lib.kube.webhooks import VALIDATING_WEBHOOKS, Outcome


class ValidatingAdmissionWebhook(DynamicPlugin):
    """Calls validating webhooks in parallel. Of several errors, the client gets the one that came first."""

    name = "ValidatingAdmissionWebhook"
    configured_by = VALIDATING_WEBHOOKS

    def validate(self, attempt: Attempt, batch: Batch) -> None:
        """Call the matching webhooks. Raises ApiError if one denies the request, or fails closed."""
        if not (configurations := self.configurations(attempt, batch)):
            return
        verdicts = Verdicts(batch, Stage.VALIDATING, self.name)
        called = [each for each in invocations(configurations, attempt, verdicts) if _is_called(each)]
        if not called:
            return
        prepared = [each.prepare() for each in called]
        outcomes = batch.call_webhooks([post for post, _ in prepared])
        errors: list[tuple[Outcome, str, ApiError]] = []
        for invocation, (post, uid), outcome in zip(called, prepared, outcomes, strict=True):
            try:
                if invocation.accept(post, uid, outcome) is not None:
                    verdicts.note(invocation.name, ADMITTED)
            except ApiError as error:
                errors.append((outcome, invocation.name, error))
        errors.sort(key=lambda each: each[0].seconds)
        for _, name, later in errors[1:]:
            verdicts.note(name, DENIED.format(message=later.message))
        if errors:
            raise verdicts.refuse(*errors[0][1:])


def _is_called(invocation: Invocation) -> bool:
    try:
        return invocation.meets_conditions()
    except ApiError as error:
        raise invocation.verdicts.refuse(invocation.name, error) from None
