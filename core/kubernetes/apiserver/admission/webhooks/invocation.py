"""What the two webhook plugins share: which webhooks a request matches, and what their responses and failures mean."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from core.kubernetes.apiserver.admission import matching
from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.dynamic import admission_request
from core.kubernetes.apiserver.admission.expressions import failed_condition, inputs_of
from core.kubernetes.apiserver.admission.verdicts import IGNORED, SKIPPED, Verdicts
from core.kubernetes.apiserver.admission.webhooks import review
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.apimachinery import cel
from core.lib.chaos_mesh.kinds import is_replaced_webhook
from core.lib.kube.errors import ApiError, Forbidden, internal_error
from core.lib.kube.objects import Obj
from core.lib.kube.requests import APISERVER
from core.lib.kube.resources import Resource
from core.lib.kube.webhooks import CALL_FAILED, Outcome, Post

WEBHOOKS_MAX = 16  # mutating or validating calls in one pass
REMARKS_MAX, WARNING_MAX = 16, 256  # warnings or audit annotations of one response; characters of a warning
TOO_MANY = f"cluster-viz: a request can match at most {WEBHOOKS_MAX} mutating and {WEBHOOKS_MAX} validating webhooks"


@dataclass(frozen=True, slots=True)
class Invocation:
    """A webhook whose rules and selectors match a request. `row` is the version in which it gets the object."""

    configuration: str
    webhook: Obj
    row: Resource
    attempt: Attempt
    verdicts: Verdicts

    @property
    def name(self) -> str:
        """The webhook's name."""
        return str(self.webhook["name"])

    def meets_conditions(self) -> bool:
        """Evaluate the `matchConditions`. Raises ApiError if one fails and the webhook fails closed."""
        conditions, batch = self.webhook.get("matchConditions"), self.verdicts.batch
        if not conditions:
            return True
        try:
            failed = batch.outside(failed_condition, conditions, inputs_of(self.attempt, batch, self.row))
        except cel.EvaluationError as error:
            self._fail(self.attempt.forbidden(str(error)), str(error))
            return False
        if failed:
            self.verdicts.note(self.name, SKIPPED.format(name=failed))
        return not failed

    def prepare(self, round_number: int = 0) -> tuple[Post, str]:
        """Return what to send, and the UID in it."""
        batch = self.verdicts.batch
        request = admission_request(self.attempt, batch, self.row)
        uid = review.uid_of(batch.now, self.verdicts.plugin, self.configuration, self.name, round_number, request)
        return review.post_for(self.webhook, request, uid), uid

    def accept(self, post: Post, uid: str, outcome: Outcome) -> review.Response | None:
        """Return the response if it allows the request, or None after an ignored failure. Raises ApiError otherwise."""
        verdicts = self.verdicts
        try:
            response = review.response_of(self.webhook, post, uid, outcome, may_patch=verdicts.stage is Stage.MUTATING)
        except review.CallFailed as error:
            message = CALL_FAILED.format(webhook=self.name, why=error)
            self._fail(internal_error(message), message)
            return None
        for key, value in islice(response.audit_annotations.items(), REMARKS_MAX):
            verdicts.audit(self.name, f"{self.name}/{key}", value)
        for warning in response.warnings[:REMARKS_MAX]:
            verdicts.warn(self.name, warning[:WARNING_MAX])
        if not response.is_allowed:
            raise response.denial(self.name)
        return response

    def _fail(self, error: ApiError, message: str) -> None:
        if self.webhook.get("failurePolicy") != "Ignore":
            raise error
        self.verdicts.note(self.name, IGNORED.format(message=message))


def invocations(configurations: Sequence[Obj], attempt: Attempt, verdicts: Verdicts) -> Iterator[Invocation]:
    """Yield the matching webhooks in order. Each is matched against the object as it is by then. Raises Forbidden."""
    if attempt.user is APISERVER:  # its upkeep stands for what etcd does by itself, such as letting Events expire
        return
    count = 0
    for configuration in configurations:
        for webhook in configuration.get("webhooks") or ():
            if is_replaced_webhook(webhook, attempt.row.group):
                continue
            if (row := matching.match(webhook, webhook.get("rules") or (), attempt, verdicts.batch)) is None:
                continue
            if (count := count + 1) > WEBHOOKS_MAX:
                raise Forbidden(TOO_MANY)
            yield Invocation(configuration["metadata"]["name"], webhook, row, attempt, verdicts)
