"""Describes the exercises of live drills to an instructor."""

from dataclasses import dataclass

from core.lib.kube.users import users_of
from core.lib.language import translate_noted
from core.models import Course, LiveDrill
from core.teaching.challenges.catalog import challenge_named, challenges
from core.teaching.classes import dates
from core.teaching.classes.assigning import assignments
from core.teaching.exams import class_draws
from core.teaching.exercise_format.loading.registry import UnknownLab, drill_catalog, lab_named, outage_names
from core.teaching.exercise_format.model.lab import Lab

CHALLENGE_PREFIX = f"{LiveDrill.Kind.CHALLENGE}/"  # in the form, so that a drill can have the same name


@dataclass(frozen=True, slots=True)
class Exercise:
    """An entry of the form's list. Its texts are in the reader's language."""

    name: str
    title: str
    about: str
    minutes: int
    is_outage: bool
    has_users: bool
    is_challenge: bool = False


def is_suitable(lab: Lab) -> bool:
    """Return whether a class can run the exercise as a live drill on this server."""
    return bool(lab.drill) and not lab.drill.is_task and lab.drill.is_available


def built_in_outages() -> list[Exercise]:
    """Return the exercises that the form shows at first."""
    return [_describe(lab) for lab in map(lab_named, outage_names()) if is_suitable(lab)]


def offered_challenges() -> list[Exercise]:
    """Return the challenges, which the form shows after the outages."""
    return [
        Exercise(
            CHALLENGE_PREFIX + each.name,
            translate_noted(each.title),
            translate_noted(each.about),
            each.seconds // 60,
            is_outage=False,
            has_users=True,
            is_challenge=True,
        )
        for each in challenges().values()
    ]


def further_exercises(hidden: set[str]) -> list[Exercise]:
    """Return added outages, then the drills with users, then the rest. The first call in a process takes seconds."""
    omitted = hidden.union(outage_names())
    labs = [lab for lab in drill_catalog().labs.values() if is_suitable(lab) and lab.name not in omitted]
    return sorted(map(_describe, labs), key=lambda each: (not each.is_outage, not each.has_users))


def _describe(lab: Lab) -> Exercise:
    say = lab.translations.say
    is_outage = lab.drill.is_outage
    has_users = is_outage or lab.drill.sets_up_users or any(map(users_of, lab.beginning.objects))
    return Exercise(lab.name, say(lab.title), say(lab.about), lab.minutes, is_outage, has_users)


def title_of(live: LiveDrill) -> str:
    """Return the title of the exercise, or its name if it cannot be read."""
    if live.kind == LiveDrill.Kind.CHALLENGE:
        return translate_noted(challenge_named(live.exercise).title)
    try:
        lab = lab_named(live.exercise, edition=live.edition)
    except UnknownLab:
        return live.exercise
    return lab.translations.say(lab.title)


def graded_uses(live: LiveDrill) -> list[str]:
    """Return the titles of the class's assignments and exams in which the exercise earns points."""
    if live.kind == LiveDrill.Kind.CHALLENGE:
        return []
    return [
        assignments.choice_of(each).title
        for each in assignments.in_order(live.course)
        if live.exercise in (class_draws.names_of(each) if each.kind == "exam" else [each.lab])
    ]


def finished_live_drills(course: Course) -> list[tuple[LiveDrill, str, str]]:
    """Return the finished live drills with their titles and local times, the newest first."""
    finished = course.live_drills.filter(state=LiveDrill.State.FINISHED).order_by("-pk")
    return [(live, title_of(live), dates.as_text(live.created, course.time_zone)) for live in finished]
