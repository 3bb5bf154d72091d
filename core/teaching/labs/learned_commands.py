"""*Your commands*: the commands in the texts that a learner has been shown, in this run and in finished labs.

It reads neither `solution.txt`, nor a hint or a result that the lesson pane has not shown.
"""

from collections.abc import Iterator
from typing import NamedTuple

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.safestring import SafeString
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.models import LabRun
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import ActStep
from core.teaching.labs.lab_list import visible_labs
from core.teaching.parsing.commands import commands_in
from core.teaching.parsing.text import command_html
from core.teaching.runs.progress import progress_of
from core.teaching.runs.records import Record, has_passed, record_of
from core.teaching.runs.result import lab_of
from core.web.common.found import cluster_named


class Command(NamedTuple):
    """A command, or the lines of one code block."""

    text: str

    @property
    def html(self) -> SafeString:
        """Its lines, marked so that they wrap as in the lesson."""
        return command_html(self.text)


class StepCommands(NamedTuple):
    """The commands that a step was the first in its lab to show."""

    place: int
    title: str
    is_passed: bool
    commands: list[Command]


@never_cache
@require_GET
def commands_page(request: HttpRequest, name: str) -> HttpResponse:
    """Return the list for the lab page, with the step that the learner has just left first."""
    run = LabRun.of(cluster_named(name))
    if run is None or (lab := lab_of(run)).drill:
        raise Http404
    steps = [each for each in commands_by_step(run, lab) if each.place != run.step]
    steps.sort(key=lambda each: (each.place > run.step, abs(each.place - run.step)))
    context = {"steps": steps, "finished_labs": list(_of_finished_labs(request, lab)), "blank": [Command("")]}
    return render(request, "labs/commands.html", context)


def commands_by_step(run: LabRun, lab: Lab) -> Iterator[StepCommands]:
    """Yield the commands of each step that the learner has visited, in the order of the lab."""
    listed = set[str]()
    for place, step in enumerate(lab.steps):
        if (stored := run.steps.get(step.id)) is None:
            continue
        shown = [command for text in _shown_texts(step, record_of(stored)) for command in commands_in(text)]
        new = [Command(text) for text in dict.fromkeys(shown) if text not in listed]
        listed.update(shown)
        yield StepCommands(place, lab.translations.say(step.heading), has_passed(stored), new)


def _shown_texts(step: Step, record: Record) -> Iterator[str]:
    """Translations keep the commands as they are, so the original texts are enough."""
    yield step.text
    yield from step.hints[: record.hints]
    is_done_by_lab = record.is_supplied and isinstance(step, ActStep)
    if is_done_by_lab:
        yield from step.hints[-1:]
    if is_done_by_lab or record.passed is not None or record.revealed is not None:
        yield step.result


def _of_finished_labs(request: HttpRequest, current: Lab) -> Iterator[tuple[str, list[StepCommands]]]:
    """An earlier run of the current lab would give away its open steps."""
    for item in visible_labs(request, progress_of(request)).items:
        if item.name == current.name or not item.passed_attempts:
            continue
        attempt = item.passed_attempts[-1]
        if (lab := attempt.lab) and (steps := [each for each in commands_by_step(attempt.run, lab) if each.commands]):
            yield item.title, steps
