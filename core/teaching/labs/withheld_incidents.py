"""Finds the incidents that a lab expects, or that would give away a later step or a prediction.

The dashboard calls this through hooks.
"""

from fnmatch import fnmatchcase

from core.analysis.incidents.grouping import CauseState, Incident, Origin
from core.analysis.incidents.problem import Source
from core.models import LabRun
from core.teaching.exercise_format.loading.registry import UnknownLab
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps.predict import Predict
from core.teaching.runs.expected_failures import ExpectedFailures, matches
from core.teaching.runs.result import lab_of
from core.web.dashboard.application.objects import path_patterns


def withheld_incidents(run: LabRun, found: list[Incident]) -> list[Incident]:
    """Return the incidents that the lab has caused itself, and that are not about the current step."""
    try:
        lab = lab_of(run)
    except UnknownLab:
        return []
    if lab.kind != "lab" or not run.steps or run.step >= len(lab.steps):
        return []
    step, *later = lab.steps[run.step :]
    first_revision = min(record["began"]["revision"] for record in run.steps.values())
    others = [each for each in found if _is_from_lab(each, first_revision) and not _is_about(step, each)]
    # A step without subjects can be about anything that no later step names.
    return [each for each in others if step.focus or any(_is_about(one, each) for one in later)]


def expected_failures(run: LabRun) -> ExpectedFailures | None:
    """Return what the run's lab has declared so far, or None if the lab no longer exists."""
    try:
        return ExpectedFailures(lab_of(run), run)
    except UnknownLab:
        return None


def has_open_prediction(run: LabRun) -> bool:
    """Return whether the student is at a prediction, and has not answered it."""
    step = _current_step(run)
    return isinstance(step, Predict) and run.steps.get(step.id, {}).get("given") is None


def has_hidden_cause(run: LabRun) -> bool:
    """Return whether the student is at a step with `hide_cause`, and has not passed it."""
    step = _current_step(run)
    return step is not None and step.hides_cause and run.steps.get(step.id, {}).get("passed") is None


def _current_step(run: LabRun) -> Step | None:
    try:
        steps = lab_of(run).steps
    except UnknownLab:
        return None
    return steps[run.step] if run.step < len(steps) else None


def _is_from_lab(incident: Incident, first_revision: int) -> bool:
    """Whether an application fails because of the lab's initial objects or a set-up."""
    if any(problem.source not in (Source.OBJECT, Source.REQUESTS) for problem in incident.problems):
        return False
    if cause := incident.cause:
        return bool(cause.resource) and cause.number <= first_revision
    return incident.origin == Origin.NEW or incident.cause_state == CauseState.HIDDEN


def _is_about(step: Step, incident: Incident) -> bool:
    if any(matches(step.expected_incidents, problem) for problem in incident.problems):
        return True
    paths = list(path_patterns(each for problem in incident.problems for each in (problem.subject, *problem.affected)))
    patterns = path_patterns((*step.focus, *step.presentation.highlight))
    if any(fnmatchcase(path, pattern) for pattern in patterns for path in paths):
        return True
    return not step.presentation.focus and any(f"`{path.rpartition('/')[2]}`" in step.text for path in paths)
