"""Finds goals that nobody can meet and answers that nobody can give, without running the lab.

Only `lab check` and uploads report these problems. The loader does not, so an installed lab keeps running.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import fields, is_dataclass
from graphlib import CycleError, TopologicalSorter
from math import isfinite
from typing import Any

from core.lib.apimachinery.cel.tree import Kind, Node
from core.teaching.authoring.inference import NUMBERS, Inference, Scope, constant
from core.teaching.authoring.value_schemas import Schema, variable_schemas
from core.teaching.exercise_format.answer_types import Answer, Choice, Click, Number, Order, key_of
from core.teaching.exercise_format.declared_goals.reading import ON_COMPONENTS, DeclaredGoal
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question
from core.teaching.expressions.compiling import OVER_BUDGET, TOO_COSTLY, BadExpression, Expression, NotYet
from core.teaching.parsing.problems import BadLab
from core.teaching.parsing.suggestions import suggestion

ENTRIES_MIN, ENTRIES_MAX, ITERATIONS = 10, 1000, 10_000  # of the run on which an expression is tried
SAMPLE_POD = {
    "metadata": {"name": "web-75cc8ccc88-s96dz", "namespace": "default", "labels": {"app": "web"}},
    "spec": {"nodeName": "worker-1", "containers": [{"name": "nginx", "image": "nginx:1.27"}]},
    "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}] * 4},
}
SAMPLE_WRITE = {"at": 1.0, "resource": "pods", "name": "web", "did": "changed", "by": "me", "object": SAMPLE_POD}
SAMPLE_EVENT = {"at": 1.0, "kind": "raft.role", "member": "etcd-0", "role": "leader", "term": 2}

NO_CHOICE = "other"  # a branch of a conditional truth can say on purpose that no choice is correct
CONDITIONS = ("that", "when", "unreachable")
RESULT_TYPES = {**dict.fromkeys(CONDITIONS, ("bool",)), "never": ("list",), "shown": ("double", "int", "string")}


def static_problems(lab: Lab) -> list[BadLab]:
    """Return the problems of the lab's expressions and questions."""
    questions = [(step, each) for step in lab.steps for _, _, each in _parts(step) if isinstance(each, Question)]
    scope = variable_schemas(lab, (question for _, question in questions))
    problems = [
        BadLab(LESSON, step.line_of(field), f"{field!r}: {message}")
        for step, question in questions
        for field, message in _answer_problems(question.answer)
    ]
    for owner, name, expression in _parts(lab.steps):
        if isinstance(expression, Expression) and expression.place:  # without a place, it replaces an invalid one
            place, _, line = expression.place.rpartition(":")
            field = "never" if name == "what" else name
            label = "always" if getattr(owner, "always", False) else field
            if expression.is_generated:
                label = owner.declared.verb
            messages = [f"{label!r}: {each}" for each in _expression_problems(owner, field, expression, scope)]
            if expression.is_generated and (unknown := _unknown_component(owner.declared, scope)):
                messages = [unknown]
            if _is_too_costly(expression):
                messages.append(TOO_COSTLY)
            problems += (BadLab(place, int(line), message) for message in messages)
    return problems


def _parts(value: Any, owner: Any = None, name: str = "") -> Iterator[tuple[Any, str, Any]]:
    """Yield everything in nested dataclasses and tuples, each with its owner and the name of its field."""
    yield owner, name, value
    if isinstance(value, tuple):
        for each in value:
            yield from _parts(each, owner, name)
    elif is_dataclass(value) and not isinstance(value, Expression):
        for field in fields(value):
            yield from _parts(getattr(value, field.name), value, field.name)


def _expression_problems(owner: Any, field: str, expression: Expression, scope: Scope) -> Iterator[str]:
    inference = Inference()
    result = inference.infer(expression.program.tree, scope)
    yield from inference.problems
    if not expression.names and not expression.program.added_calls:
        try:
            result = constant(expression.of({}, lambda *_: []))
        except NotYet as error:
            yield f"this expression never has a value: {error}"
        except BadExpression as error:
            yield str(error).removeprefix(f"{expression.place}: ")
    if field == "truth" and isinstance(owner, Question):
        yield from _truth_problems(owner.answer, result)
    elif field in RESULT_TYPES and result.type not in (*RESULT_TYPES[field], "dyn"):
        yield f"the result must have the type {RESULT_TYPES[field][0]}, not {result.type}"
    elif field != "shown" and result.is_constant and len(result.constants) == 1:
        (value,) = result.constants
        if (field, value) not in (("when", True), ("unreachable", False)):
            yield f"the result is always {str(value).lower()}; test the cluster, as in `objects.pods.size() == 3`"


def _unknown_component(goal: DeclaredGoal, scope: Scope) -> str:
    known = (scope["parts"].key or Schema()).usual
    if goal.verb not in ON_COMPONENTS or goal.subject.name in known:
        return ""
    name = goal.subject.name
    return f"{goal.verb!r}: the cluster starts without a component {name!r}{suggestion(name, known)}"


def _truth_problems(answer: Answer, result: Schema) -> Iterator[str]:
    match answer:
        case Choice(choices) if choices:
            for key in map(key_of, result.constants):
                if key not in choices and (key != NO_CHOICE or len(result.constants) == 1):
                    yield f"no choice has the key {key!r}{suggestion(key, choices)}"
            if not result.constants and not _can_name_a_choice(result, answer):
                yield f"the result (of type {result.type}) is never the key of a choice{suggestion('', choices)}"
        case Number():
            for value in result.constants:
                if not _is_number(value):
                    yield f"a student cannot enter {value!r}; the result must be a finite number"
            if not result.constants and result.type not in (*NUMBERS, "dyn", "string"):
                yield f"the result must be a number, not a value of type {result.type}"
        case Click(what):
            if result.type not in ("string", "dyn"):
                yield f"the result must be a name, not a value of type {result.type}"
            for name in result.constants:
                if isinstance(name, str) and what and name.startswith(what):
                    yield f"the result must be a name without {what!r}; did you mean {name.removeprefix(what)!r}?"


def _can_name_a_choice(result: Schema, answer: Choice) -> bool:
    if result.type in NUMBERS:
        return any(map(_is_number, answer.choices))
    possible = ("yes", "no") if result.type == "bool" else result.allowed
    return any(key in answer.choices for key in possible) if possible else result.type not in ("list", "map")


def _is_number(value: Any) -> bool:
    with suppress(TypeError, ValueError):
        return isfinite(float(value)) and not isinstance(value, bool)
    return False


def _answer_problems(answer: Answer) -> Iterator[tuple[str, str]]:
    if isinstance(answer, Number) and not answer.within >= 0:
        yield "number", "no answer is within a negative tolerance; set 'within' to 0 or more"
    if not isinstance(answer, Order):
        return
    if not answer.before:
        yield "before", "no order is correct without a pair; add one, as in `first < second`"
    for key in answer.steps:
        if key.split() != [key]:
            yield "order", f"a student cannot enter the key {key!r}; use one word, such as {'-'.join(key.split())!r}"
    sorter: TopologicalSorter[str] = TopologicalSorter()
    for first, second in answer.before:
        sorter.add(second, first)
    try:
        sorter.prepare()
    except CycleError as error:
        yield "before", f"no order satisfies {' < '.join(error.args[1])}; remove one of these pairs"


def _is_too_costly(expression: Expression) -> bool:
    """Try it on a long run. The deeper its loops are nested, the shorter the run, so that only costly loop bodies fail."""
    depth = max(_loop_depth(expression.program.tree), 1)
    count = min(max(int(ITERATIONS ** (1 / depth)), ENTRIES_MIN), ENTRIES_MAX)
    run = {
        "now": 600.0,
        "began": 1.0,
        "objects": {name: [SAMPLE_POD] * min(count, ENTRIES_MAX // 5) for name in expression.resources},
        "history": [SAMPLE_WRITE] * count,
        "journal": [SAMPLE_EVENT] * count,
    }
    try:
        Expression(expression.text).of({name: run[name] for name in expression.names & run.keys()}, lambda *_: [])
    except NotYet:
        return False
    except BadExpression as error:
        return str(error) == OVER_BUDGET
    return False


def _loop_depth(node: Node) -> int:
    is_loop = node.kind is Kind.MACRO
    return max((_loop_depth(child) + (is_loop and index > 0) for index, child in enumerate(node.children)), default=0)
