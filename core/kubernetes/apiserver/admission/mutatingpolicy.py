"""MutatingAdmissionPolicy: changes objects as the CEL expressions of MutatingAdmissionPolicies say.

Each mutation sees the result of the one before it. Reference: apiserver `pkg/admission/plugin/policy/mutating`.
"""

from copy import deepcopy
from itertools import groupby
from typing import NamedTuple

from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.bindings import Invocation, invocations_of
from core.kubernetes.apiserver.admission.dynamic import DynamicPlugin, body_row, replace_object, versioned
from core.kubernetes.apiserver.admission.expressions import Evaluator, Inputs, inputs_of
from core.kubernetes.apiserver.admission.mutations import MutationError, apply_mutation, expression_of
from core.kubernetes.apiserver.admission.reinvocation import Reinvocation
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, DENIED, IGNORED, MUTATED, SKIPPED, Verdicts
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.apimachinery import cel
from core.lib.apimachinery.admissioncel import Environment
from core.lib.apimachinery.steps import counting
from core.lib.kube.errors import Forbidden
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import ADMISSION, Resource

BINDINGS = f"mutatingadmissionpolicybindings.{ADMISSION}"
DENIAL = "policy {subject} denied request: {message}"


class Result(NamedTuple):
    """The outcome of an invocation that ran in this pass."""

    invocation: Invocation
    verdict: str = ""
    errors: tuple[str, ...] = ()


class Pass(NamedTuple):
    """The object and the state of reinvocation after some invocations."""

    obj: Obj
    state: Reinvocation
    results: list[Result]


class MutatingAdmissionPolicy(DynamicPlugin):
    """Applies every matching policy, in the order of their names."""

    name = "MutatingAdmissionPolicy"
    configured_by = f"mutatingadmissionpolicies.{ADMISSION}"

    def mutate(self, attempt: Attempt, batch: Batch) -> None:
        """Apply the matching policies to the object. Raises Forbidden if a policy that fails closed has an error."""
        invocations = invocations_of(self.configurations(attempt, batch), BINDINGS, attempt, batch)
        if not invocations or attempt.obj is None:
            return
        state = attempt.reinvocations.get(self.name) or Reinvocation()
        state.begin(versioned(attempt, attempt.obj, attempt.row) or {})
        results: list[Result] = []
        for row, group in groupby(invocations, key=lambda invocation: invocation.row):
            inputs = inputs_of(attempt, batch, row)
            done = batch.outside(evaluate, list(group), inputs, body_row(row, attempt.subresource), deepcopy(state))
            if done.obj != inputs.request["object"]:
                replace_object(attempt, done.obj, row)
            state, results = deepcopy(done.state), results + done.results
        state.end(versioned(attempt, attempt.obj, attempt.row) or {})
        attempt.reinvocations[self.name] = state
        _report(results, attempt, Verdicts(batch, Stage.MUTATING, self.name))


def _report(results: list[Result], attempt: Attempt, verdicts: Verdicts) -> None:
    denials: list[tuple[Invocation, str]] = []
    for invocation, verdict, errors in results:
        if verdict:
            verdicts.note(invocation.name, verdict)
        for error in errors:
            if invocation.ignores_errors:
                verdicts.note(invocation.name, IGNORED.format(message=error))
            else:
                denials.append((invocation, error))
    if not denials:
        return
    for invocation, error in denials[1:]:
        verdicts.note(invocation.name, DENIED.format(message=error))
    messages = [DENIAL.format(subject=invocation.subject, message=error) for invocation, error in denials]
    details = attempt.forbidden("").details | {"causes": [{"message": message} for message in messages]}
    first = denials[0][0]
    raise verdicts.refuse(
        first.name, Forbidden(messages[0], reason=None if first.error else "Invalid", details=details)
    )


@counting()
def evaluate(invocations: list[Invocation], inputs: Inputs, row: Resource, state: Reinvocation) -> Pass:
    """Apply the invocations that are due to an object of `row`."""
    state = deepcopy(state)
    obj, results = inputs.request["object"], []
    for invocation in invocations:
        params_key = key_of(invocation.params) if invocation.params else None
        key = (invocation.name, invocation.binding_name, params_key)
        if not state.is_due(key):
            continue
        mutated, result = _invoke(invocation, obj, inputs, row)
        if result.verdict in (ADMITTED, MUTATED):
            state.record(key, invocation.spec.get("reinvocationPolicy"), has_changed=mutated != obj)
        obj = mutated
        results.append(result)
    return Pass(obj, state, results)


def _invoke(invocation: Invocation, obj: Obj, inputs: Inputs, row: Resource) -> tuple[Obj, Result]:
    environment = Environment.of_policy(invocation.spec)

    def evaluator(current: Obj) -> Evaluator:
        latest = inputs._replace(request=inputs.request | {"object": current})
        return Evaluator(latest, environment, invocation.params)

    if invocation.error:
        return obj, Result(invocation, errors=(invocation.error,))
    try:
        if condition := evaluator(obj).failed_condition(invocation.spec.get("matchConditions") or ()):
            return obj, Result(invocation, SKIPPED.format(name=condition))
    except cel.EvaluationError as error:
        return obj, Result(invocation, errors=(str(error),))
    mutated, errors = obj, []
    for mutation in invocation.spec["mutations"]:
        try:
            patch = cel.to_json(evaluator(mutated).evaluate(expression_of(mutation), is_mutation=True))
            mutated = apply_mutation(row, mutated, mutation["patchType"], patch)
        except (cel.EvaluationError, MutationError) as error:
            errors.append(str(error))
    verdict = MUTATED if mutated != obj else "" if errors else ADMITTED
    return mutated, Result(invocation, verdict, tuple(errors))
