"""Evaluates the CEL expressions of policies and webhooks. All but `inputs_of` runs outside the cluster's transaction.

Reference: apiserver `pkg/admission/plugin/cel`, `plugin/webhook/matchconditions`.
"""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, NamedTuple

from core.kubernetes.apiserver.access.attributes import Attributes
from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.dynamic import admission_request
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.apimachinery import cel
from core.lib.apimachinery.admissioncel import Environment
from core.lib.apimachinery.steps import counting
from core.lib.kube.objects import Obj
from core.lib.kube.requests import User
from core.lib.kube.resources import Resource
from core.lib.kube.timerecord import without_record

FAILED = "expression '{source}' resulted in error: {error}"
NOT_COMPILED = "compilation error: compilation failed: {error}"
VARIABLE_FAILED = 'composited variable "{name}" fails to evaluate: {error}'


class Inputs(NamedTuple):
    """What expressions can read of a request. `request` is an AdmissionRequest with both objects."""

    request: Obj
    namespace: Obj | None
    user: User
    authorizer: Authorizer


def inputs_of(attempt: Attempt, batch: Batch, row: Resource) -> Inputs:
    """Return the inputs for a rule that matched the version `row`."""
    namespace = batch.find("namespaces", "", attempt.namespace) if row.namespaced else None
    request = admission_request(attempt, batch, row)
    return Inputs(request, namespace and without_record(namespace), attempt.user, batch.authorizer)


class Evaluator:
    """Evaluates the expressions of one policy or webhook for one request. They share a cost budget and their variables."""

    def __init__(self, inputs: Inputs, environment: Environment, params: Obj | None = None) -> None:
        request = dict(inputs.request)
        self._budget, self._environment = cel.Budget(), environment
        self._values: dict[str, Any] = {
            "object": request.pop("object"),
            "oldObject": request.pop("oldObject"),
            "request": request,
            "params": params,
            "namespaceObject": inputs.namespace,
            "authorizer": cel.Authorizer(partial(_authorize, inputs.authorizer), inputs.user, _attributes(request)),
            "variables": cel.Lazy({name: partial(self._variable, name) for name in environment.variables}),
        }

    def evaluate(self, source: str, *, is_mutation: bool = False) -> Any:
        """Return the value of a CEL expression. Raises cel.EvaluationError with the message for the client."""
        return self._run(source, partial(self._environment.compile, source, is_mutation=is_mutation), self._values)

    def failed_condition(self, conditions: Sequence[Obj]) -> str:
        """Return the name of the first false match condition, or ''. Raises cel.EvaluationError if none is false."""
        errors = []
        values = self._values | {"namespaceObject": None}  # as in Kubernetes
        for condition in conditions:
            source = condition.get("expression", "")
            try:
                if self._run(source, partial(self._environment.compile_condition, source), values) is False:
                    return str(condition.get("name"))
            except cel.BudgetExceeded:
                raise
            except cel.EvaluationError as error:
                errors.append(str(error))
        if errors:
            raise cel.EvaluationError(errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]")
        return ""

    def _run(self, source: str, program: Callable[[], cel.Program], values: dict[str, Any]) -> Any:
        try:
            return program().evaluate(values, self._budget)
        except cel.CompileError as error:  # an object that was stored before expressions were checked
            raise cel.EvaluationError(NOT_COMPILED.format(error=error)) from None
        except cel.BudgetExceeded:
            raise
        except cel.EvaluationError as error:
            raise cel.EvaluationError(FAILED.format(source=source, error=error)) from None

    def _variable(self, name: str) -> Any:
        program = self._environment.variables[name]
        if isinstance(program, cel.CompileError):
            raise cel.EvaluationError(VARIABLE_FAILED.format(name=name, error=NOT_COMPILED.format(error=program)))
        try:
            return program.evaluate(self._values, self._budget)
        except cel.CostLimitExceeded:
            raise
        except cel.EvaluationError as error:
            raise cel.EvaluationError(VARIABLE_FAILED.format(name=name, error=error)) from None


@counting()
def failed_condition(conditions: Sequence[Obj], inputs: Inputs) -> str:
    """Evaluate a webhook's `matchConditions`, and return the name of one that is false, if any."""
    return Evaluator(inputs, Environment()).failed_condition(conditions)


def _attributes(request: Obj) -> Obj:
    """Return what `authorizer.requestResource` asks about."""
    return {
        "group": request["resource"]["group"],
        "resource": request["resource"]["resource"],
        "subresource": request.get("subResource", ""),
        "namespace": request.get("namespace", ""),
        "name": request.get("name", ""),
    }


def _authorize(authorizer: Authorizer, user: User, review: Obj) -> tuple[bool, str]:
    """Answer the spec of a SubjectAccessReview."""
    asked = review.get("resourceAttributes") or review["nonResourceAttributes"]
    attributes = Attributes(**{name: asked[name] for name in Attributes._fields if name in asked})
    with authorizer.cache.lock:
        return authorizer.decide(user, attributes)
