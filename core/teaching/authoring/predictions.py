"""Warns about predictions that get a verdict without an experiment. Such a lab is valid, and runs as before."""

from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Predict
from core.teaching.expressions.compiling import Expression
from core.teaching.parsing.problems import BadLab

NO_EXPERIMENT = (
    "warning: 'truth' is a constant, so the page shows it as what happened before the student does anything; "
    "describe the experiment in 'when'"
)
NO_TASK = "warning: no task follows this prediction, so the page shows its answer at once; add a task that tests it"


def prediction_warnings(lab: Lab) -> list[BadLab]:
    """Return a warning for each prediction whose `truth` and `when` read nothing from the run."""
    return [_warning(step) for step in lab.steps if isinstance(step, Predict) and _lacks_experiment(step)]


def _warning(step: Predict) -> BadLab:
    if step.question.stated is None or step.question.when:
        return BadLab(LESSON, step.line_of("truth" if step.question.stated is None else "when"), NO_EXPERIMENT)
    return BadLab(LESSON, step.line_of("answer"), NO_TASK)


def _lacks_experiment(step: Predict) -> bool:
    if step.question.awaits:
        return False
    truth, when = step.question.truth, step.question.when
    return truth is not None and _is_constant(truth) and (when is None or _is_constant(when))


def _is_constant(expression: Expression) -> bool:
    return not expression.names and not expression.program.added_calls
