"""Places each error in a lab's files at its step, and rewords it for an author who works in the editor."""

import re
from collections.abc import Iterator
from pathlib import Path

from core.lib.language import Phrase, phrase
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question
from core.teaching.exercise_format.steps import KINDS, ActStep
from core.teaching.parsing.fields import text_of
from core.teaching.parsing.problems import BadLab
from core.teaching.parsing.sections import NO_STEP, split_lesson
from core.teaching.scripts.proof import Note, split_place
from core.teaching.scripts.script import NO_COMMAND

NO_GOAL = phrase("This task has no goal. Record a solution, and select at least one goal.")
NO_ANSWER = phrase("Mark one of the choices as the correct answer.")
OTHER_MISTAKE = phrase("This cannot be used as it is written: {problem}")
EMPTY = r"(is missing|must be a \w+, not None|must not be empty.*)"
MESSAGES = {
    rf"'wants' {EMPTY}": NO_GOAL,
    rf"'title' {EMPTY}": phrase("Enter a title."),
    rf"'about' {EMPTY}": phrase("Enter a description."),
    r"'minutes' .*": phrase("Enter the duration as a whole number of minutes."),
    rf"'ask' {EMPTY}": phrase("Enter the question."),
    rf"'choices' {EMPTY}|a question needs exactly one of .*": phrase("Enter the text of each choice."),
    rf"'truth' {EMPTY}|'answer' .*": NO_ANSWER,
    r"two steps have the (title|id) .*": phrase("An earlier step has the same title. Change one of them."),
    r"'after' of .* names (?P<name>.*), which is not an earlier step": phrase(
        "This task undoes the step {name}, so it must come after that step."
    ),
    r"the picture (?P<name>'.*') .*": phrase("The picture {name} is missing, or cannot be shown."),
    rf"{re.escape(NO_COMMAND)}|a command must start with .*": phrase(
        "Start each command with `>` and a space, as in `> kubectl get pods`."
    ),
    r"(?P<name>'.*') is not a duration.*": phrase("{name} is not a duration. Write it in seconds, as in 10s."),
    r"the API server rejects this object: (?P<reason>.*)": phrase(
        "The API server rejects an object with which the cluster starts: {reason}"
    ),
    r".* must end with a caption": phrase("Enter a caption."),
    r".* needs at least one scene": phrase("Add a scene."),
    re.escape(NO_STEP): phrase("Add a step."),
}
"""The mistakes that you can make in the editor's fields. Only a change of the files causes any other."""


def unfinished_steps(lab: Lab) -> Iterator[BadLab]:
    """Yield each empty field that a student needs. The loader accepts these, so a stored lab keeps opening."""
    for step in lab.steps:
        question: Question | None = getattr(step, "question", None)
        choices = getattr(question.answer, "choices", {}) if question else {}
        is_empty = {
            "title": not step.title.strip(),
            "wants": isinstance(step, ActStep) and not step.wants,
            "ask": question is not None and not question.ask.strip(),
            "choices": not all(text.strip() for text in choices.values()),
        }
        for name in (name for name in is_empty if is_empty[name] and name in step.lines):
            yield BadLab(LESSON, step.line_of(name), f"{name!r} must not be empty")


def reworded(problem: str) -> Phrase:
    """Return the message for an error of a loader, which is given without its place."""
    for pattern, message in MESSAGES.items():
        if found := re.fullmatch(pattern, problem, re.DOTALL):
            return message.format(**found.groupdict())
    return OTHER_MISTAKE.format(problem=problem)


def mistake_note(mistake: BadLab, step: int | None = None) -> Note:
    """Return the note about an error of a loader."""
    return Note.failed(str(mistake), reworded(split_place(str(mistake))[2]), step=step)


def lesson_step(folder: Path, mistake: BadLab) -> int | None:
    """Return the index of the step that has an error of `lesson.md`, or None if the error is not in one step."""
    if mistake.place != LESSON:
        return None
    try:
        steps = split_lesson(LESSON, text_of(folder / LESSON).splitlines(), KINDS)
    except BadLab:
        return None
    return next((index for index, lines in enumerate(steps) if mistake.line <= lines.end), len(steps) - 1)
