"""Drills with several causes behind one ticket. The loader reads all of them, and keeps the one of the seed. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import count
from typing import Any, ClassVar

from core.lib.language import phrase
from core.teaching.drills.script import SCRIPTS, select_cause
from core.teaching.drills.steps import OTHERS_MIN, Cause, Debrief, Repair, Ticket, read_faulty_objects
from core.teaching.exercise_format.model.step import Step
from core.teaching.parsing.fields import BadLab, Fields

NAMED_TITLE = phrase("{step} ({name})")


@dataclass(frozen=True, slots=True, kw_only=True)
class NamedCause(Cause):
    """One of several causes. The other causes are wrong choices, so `others` is optional."""

    takes_hints: ClassVar[bool] = True

    @classmethod
    def identity(cls, fields: Fields) -> dict[str, str]:
        """Add the name of the cause."""
        return _named(cls, fields)

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The faulty objects, the cause, and more wrong causes."""
        objects = read_faulty_objects(fields)
        return {"objects": objects, "cause": fields.take("cause", str), "others": fields.texts("others", [])}


@dataclass(frozen=True, slots=True, kw_only=True)
class NamedDebrief(Debrief):
    """The debrief of one of several causes."""

    @classmethod
    def identity(cls, fields: Fields) -> dict[str, str]:
        """Add the name of the cause."""
        return _named(cls, fields)


NAMED_STEPS = (NamedCause, NamedDebrief)


def _named(step: type[Step], fields: Fields) -> dict[str, str]:
    name = fields.take("name", str)
    return {"id": f"{step.kind} {name}", "title": NAMED_TITLE.format(step=step.word, name=name)}


def check_causes(place: str, steps: Sequence[Step], names: Sequence[str]) -> None:
    """Raise BadLab unless each cause has its steps, and the page looks the same for all of them."""
    expected = [Ticket.kind, Repair.kind, *(f"{step.kind} {name}" for name in names for step in NAMED_STEPS)]
    if [step.id for step in steps] != expected:
        raise BadLab(place, 1, f"the causes in {SCRIPTS} need these steps, in this order: {', '.join(expected)}")
    causes = [step for step in steps if isinstance(step, Cause)]
    choices = _choices(causes)
    if len(set(choices)) < max(OTHERS_MIN + 1, len(choices)):
        problem = f"the causes and their 'others' must all differ, and make at least {OTHERS_MIN + 1} choices"
        raise BadLab(place, causes[0].line_of("cause"), problem)
    for cause in causes:
        if (cause.text, cause.points) != (causes[0].text, causes[0].points):
            raise BadLab(place, cause.line_of("cause"), "every cause step must have the same text and 'points'")


def steps_of_cause(steps: tuple[Step, ...], name: str) -> tuple[Step, ...]:
    """Return the four steps of one cause. Steps that `check_causes` has rejected stay as they are."""
    by_id = {step.id: step for step in steps}
    ids = (Ticket.kind, f"{Cause.kind} {name}", Repair.kind, f"{Debrief.kind} {name}")
    ticket, cause, repair, debrief = map(by_id.get, ids)
    if not (ticket and isinstance(cause, Cause) and repair and debrief):
        return steps
    choices = _choices([step for step in steps if isinstance(step, Cause)])
    others = tuple(choice for choice in choices if choice != cause.cause)
    return (
        replace(ticket, hints=ticket.hints + cause.hints),
        replace(cause, id=Cause.kind, title=Cause.word, hints=(), others=others),
        repair,
        replace(debrief, id=Debrief.kind, title=Debrief.word),
    )


def covering_seeds(names: Sequence[str], first: int) -> list[int]:
    """Return the first seed of each cause, counting from `first`."""
    return [next(seed for seed in count(first) if select_cause(names, seed) == name) for name in names]


def _choices(causes: Sequence[Cause]) -> list[str]:
    return [choice for cause in causes for choice in (cause.cause, *cause.others)]
