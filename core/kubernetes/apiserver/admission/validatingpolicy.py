"""ValidatingAdmissionPolicy: checks requests with the CEL expressions of ValidatingAdmissionPolicies.

A binding's `validationActions` say what follows from a failed validation: a denial, a warning or an audit annotation.
Reference: apiserver `pkg/admission/plugin/policy/validating`.
"""

from collections.abc import Iterator
from typing import NamedTuple

import orjson

from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.bindings import Invocation, invocations_of
from core.kubernetes.apiserver.admission.dynamic import DynamicPlugin
from core.kubernetes.apiserver.admission.expressions import Evaluator, Inputs, inputs_of
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, DENIED, IGNORED, SKIPPED, Verdicts
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.apimachinery import cel
from core.lib.apimachinery.admissioncel import Environment
from core.lib.apimachinery.steps import counting
from core.lib.kube.errors import ApiError, Forbidden, Invalid, TooLarge
from core.lib.kube.objects import Obj
from core.lib.kube.resources import ADMISSION, Resource

BINDINGS = f"validatingadmissionpolicybindings.{ADMISSION}"
MESSAGE_MAX, ANNOTATION_MAX = 5 * 1024, 10 * 1024
FAILURE_KEY = "validation.policy.admission.k8s.io/validation_failure"
ERRORS: dict[str, type[ApiError]] = {"Forbidden": Forbidden, "RequestEntityTooLarge": TooLarge}

DENIAL = "ValidatingAdmissionPolicy {subject} denied request: {message}"
WARNING = "Validation failed for ValidatingAdmissionPolicy {subject}: {message}"


class Failure(NamedTuple):
    """A validation that is false, or an error.

    position       of the validation in the policy
    always_denies  it is an error to which the binding's actions do not apply
    """

    message: str
    position: int = 0
    reason: str = ""
    is_error: bool = False
    always_denies: bool = False


class Result(NamedTuple):
    """The outcome of an invocation. `skipped_by` names a false match condition."""

    failures: tuple[Failure, ...] = ()
    annotations: tuple[tuple[str, str], ...] = ()
    skipped_by: str = ""


class ValidatingAdmissionPolicy(DynamicPlugin):
    """Evaluates every matching policy, and answers with the first denial."""

    name = "ValidatingAdmissionPolicy"
    configured_by = f"validatingadmissionpolicies.{ADMISSION}"

    def validate(self, attempt: Attempt, batch: Batch) -> None:
        """Evaluate the matching policies. If one denies the request, raise the error that its `reason` names."""
        invocations = invocations_of(self.configurations(attempt, batch), BINDINGS, attempt, batch)
        if not invocations:
            return
        inputs = {row: inputs_of(attempt, batch, row) for row in dict.fromkeys(one.row for one in invocations)}
        results = batch.outside(evaluate, invocations, inputs)
        verdicts = Verdicts(batch, Stage.VALIDATING, self.name)
        denials = [
            (invocation, failure)
            for invocation, result in zip(invocations, results, strict=True)
            for failure in _act(invocation, result, verdicts)
        ]
        for invocation, failure in denials[1:]:
            verdicts.note(invocation.name, DENIED.format(message=failure.message))
        if denials:
            invocation, failure = denials[0]
            raise verdicts.refuse(invocation.name, _denial(attempt, invocation, failure))


def _act(invocation: Invocation, result: Result, verdicts: Verdicts) -> Iterator[Failure]:
    """Record the result, send its warnings, and yield the failures that deny the request."""
    name = invocation.name
    actions = invocation.binding["spec"]["validationActions"] if invocation.binding else []
    if not result.failures:
        verdicts.note(name, SKIPPED.format(name=result.skipped_by) if result.skipped_by else ADMITTED)
    for key, value in result.annotations:
        verdicts.audit(name, f"{name}/{key}", value)
    for failure in result.failures:
        if failure.is_error and invocation.ignores_errors:
            verdicts.note(name, IGNORED.format(message=failure.message))
            continue
        if failure.always_denies or "Deny" in actions:
            yield failure
        elif "Warn" in actions:
            verdicts.warn(name, WARNING.format(subject=invocation.subject, message=failure.message))
        if "Audit" in actions and not failure.always_denies:
            entry = {"message": failure.message, "policy": name, "binding": invocation.binding_name}
            value = orjson.dumps(
                [{**entry, "expressionIndex": failure.position, "validationActions": actions}]
            ).decode()
            verdicts.audit(name, FAILURE_KEY, value)


def _denial(attempt: Attempt, invocation: Invocation, failure: Failure) -> ApiError:
    message = DENIAL.format(subject=invocation.subject, message=failure.message)
    forbidden = attempt.forbidden(message)
    details = forbidden.details | {"causes": [{"message": message}]}
    return ERRORS.get(failure.reason, Invalid)(forbidden.message, details=details)


@counting()
def evaluate(invocations: list[Invocation], inputs: dict[Resource, Inputs]) -> list[Result]:
    """Evaluate the invocations. Each has its own cost budget, and one limit of steps bounds them all."""
    return [_evaluate(invocation, inputs[invocation.row]) for invocation in invocations]


def _evaluate(invocation: Invocation, inputs: Inputs) -> Result:
    if invocation.error:
        return Result((Failure(invocation.error, is_error=True, always_denies=True),))
    spec = invocation.spec
    evaluator = Evaluator(inputs, Environment.of_policy(spec), invocation.params)
    try:
        if condition := evaluator.failed_condition(spec.get("matchConditions") or ()):
            return Result(skipped_by=condition)
        failures = list(_failures(spec.get("validations") or [], evaluator))
    except cel.EvaluationError as error:
        return Result((Failure(str(error), is_error=True),))
    annotations = []
    for annotation in spec.get("auditAnnotations") or ():
        try:
            value = evaluator.evaluate(annotation.get("valueExpression", ""))
        except cel.EvaluationError as error:
            failures.append(Failure(str(error), is_error=True, always_denies=True))
        else:
            if isinstance(value, str) and value.strip():
                annotations.append((annotation.get("key", ""), value.strip()[:ANNOTATION_MAX]))
    return Result(tuple(failures), tuple(annotations))


def _failures(validations: list[Obj], evaluator: Evaluator) -> Iterator[Failure]:
    """Yield a failure for each validation that is false or cannot be evaluated. Raises cel.BudgetExceeded."""
    for position, validation in enumerate(validations):
        try:
            if evaluator.evaluate(validation["expression"]) is not True:
                yield Failure(_message(validation, evaluator), position, validation.get("reason", ""))
        except cel.BudgetExceeded:
            raise
        except cel.EvaluationError as error:
            yield Failure(str(error), position, is_error=True)


def _message(validation: Obj, evaluator: Evaluator) -> str:
    """Return a failed validation's message: from `messageExpression` if that gives one short line, or else the fallback."""
    fallback = validation.get("message", "").strip() or f"failed expression: {validation['expression'].strip()}"
    try:
        value = evaluator.evaluate(source) if (source := validation.get("messageExpression")) else None
    except cel.EvaluationError:
        return fallback
    message = value.strip() if isinstance(value, str) else ""
    return message if message and len(message) <= MESSAGE_MAX and "\n" not in message else fallback
