"""Parses `lesson.md` into steps, and finds its pictures."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from core.teaching.exercise_format.loading.format import formats
from core.teaching.exercise_format.model.lab import find_step
from core.teaching.exercise_format.steps import KINDS, ActStep, Broken, Predict, Step
from core.teaching.parsing.fields import read_fields
from core.teaching.parsing.pictures import BadPicture, Picture
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.parsing.sections import StepLines, split_lesson
from core.teaching.parsing.text import misfits, pictures_in

LESSON = "lesson.md"
STEPS_MAX = 60

TOO_MANY = f"a lab can have at most {STEPS_MAX} steps"


@dataclass(slots=True)
class LessonReader:
    """Adds errors to `problems`. Unless it is strict, an invalid step becomes one that shows its error instead.

    Without a `folder`, it does not look for the pictures.
    """

    problems: Problems
    is_strict: bool = True
    folder: Path | None = None
    pictures: dict[str, Picture] = field(default_factory=dict)
    step_classes: Mapping[str, type[Step]] = field(default_factory=dict)

    def read(self, text: str) -> tuple[Step, ...]:
        """Return the steps. Raises BadLab if the text has none."""
        formats()  # registers their steps
        lines = text.splitlines()
        found = split_lesson(LESSON, lines, KINDS)
        if len(found) > STEPS_MAX:
            self.problems.append(BadLab(LESSON, found[STEPS_MAX].opened + 1, TOO_MANY))
        steps = [self._step(lines, each, number) for number, each in enumerate(found[:STEPS_MAX], 1)]
        for place, step in enumerate(steps):
            self._check_unique(step, steps[:place])
        steps = [_with_experiment(step, steps[place + 1 :]) for place, step in enumerate(steps)]
        return tuple(self._resolve_after(step, steps[:place]) for place, step in enumerate(steps))

    def _step(self, lines: list[str], found: StepLines, number: int) -> Step:
        problems, step = Problems(), None
        head, body = "\n".join(lines[found.opened + 1 : found.closed]), "\n".join(lines[found.closed + 1 : found.end])
        problems += (BadLab(LESSON, found.closed + 2 + line, problem) for line, problem in self._check_text(body))
        with problems.collecting():
            fields = read_fields(Path(LESSON), head, found.opened + 2, problems)
            if (kind := fields.take("kind", str)) not in KINDS:
                raise fields.wrong(f"unknown kind {kind!r}; choose from: {', '.join(KINDS)}", "kind")
            step = self.step_classes.get(kind, KINDS[kind]).read(fields, body.strip())
            in_hints = (problem for hint in step.hints for _, problem in self._check_text(hint))
            problems += (BadLab(LESSON, step.line_of("hints"), problem) for problem in in_hints)
            problems += (
                BadLab(LESSON, step.line_of("result"), problem) for _, problem in self._check_text(step.result)
            )
        if self.is_strict:
            self.problems += problems
        if step is None or (problems and not self.is_strict):
            return Broken.instead(number, str(problems.in_order()[0]))
        return step

    def _check_text(self, text: str) -> list[tuple[int, str]]:
        problems = list(misfits(text))
        for line, source in pictures_in(text):
            if self.folder is None or source in self.pictures:
                continue
            try:
                (picture := Picture(self.folder, source)).read()
                self.pictures[source] = picture
            except BadPicture as error:
                problems.append((line, f"the picture {source[:80]!r} {error}"))
        return problems

    def _check_unique(self, step: Step, earlier: list[Step]) -> None:
        for name in ("title", "id"):
            value = getattr(step, name)
            if any(getattr(each, name) == value for each in earlier if value or "title" in each.lines):
                problem = f"two steps have the {name} {value!r}; change one of them"
                self.problems.append(BadLab(LESSON, step.line_of(name), problem))
                return

    def _resolve_after(self, step: Step, earlier: list[Step]) -> Step:
        """Replace the name in a step's `after` with the id of the step that it names."""
        if not isinstance(step, ActStep) or not step.after:
            return step
        if prerequisite := find_step(earlier, step.after):
            return replace(step, after=prerequisite.id)
        if self.is_strict and not any(isinstance(each, Broken) for each in earlier):
            problem = f"'after' of {step.title!r} names {step.after!r}, which is not an earlier step"
            self.problems.append(BadLab(LESSON, step.line_of("after"), problem))
        return step


def _with_experiment(step: Step, later: list[Step]) -> Step:
    """Let a prediction with `answer` and without `when` await the next task."""
    if not isinstance(step, Predict) or step.question.stated is None or step.question.when:
        return step
    task = next((each for each in later if isinstance(each, ActStep)), None)
    return replace(step, question=replace(step.question, awaits=task.id)) if task else step
