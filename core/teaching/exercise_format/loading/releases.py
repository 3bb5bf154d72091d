"""Selects the leniencies of an exercise, from the field `release` and from the release in which it was assigned."""

import re
from dataclasses import replace
from pathlib import Path

from core.lib.kube.leniencies import FIRST_RELEASE, LENIENCIES
from core.lib.releases import CURRENT_RELEASE, is_at_least, is_newer, release_error
from core.teaching.exercise_format.loading.release_guess import (
    INHERITED,
    SECOND_RELEASE,
    Guess,
    default_leniencies,
    fitting_leniencies,
    guess_leniencies,
)
from core.teaching.exercise_format.loading.stored_guess import stored_guess
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.parsing.fields import Fields

FIELD = "release"
FIELD_LINE = re.compile(rf"^{FIELD}:.*\n?", re.MULTILINE)
FIRST_WITH_FIELD = "0.3.0"


def read_release(card: Fields) -> str:
    """Take the field from `lab.yaml`, and return its value or an empty string. Report an unknown or newer release."""
    if not card.has(FIELD):
        return ""
    release = card.take(FIELD, str)
    if error := release_error(release):
        card.report(error, FIELD)
        return release if is_newer(release) else CURRENT_RELEASE
    return release


def without_release(card_text: str) -> str:
    """Return `lab.yaml` without the field, which is no part of the text that a submission refers to."""
    return FIELD_LINE.sub("", card_text, count=1)


def with_leniencies(lab: Lab, folder: Path, card_text: str, lesson: str) -> Lab:
    """Return the exercise with the leniencies of its cluster, and the other sets that a drill's symptom may need."""
    if is_at_least(lab.release, FIRST_WITH_FIELD):
        guess = Guess(fitting_leniencies(lab.release, folder, card_text, lesson), ())
    else:
        guess = guess_leniencies(lab, folder, card_text, lesson)
    names, alternatives = stored_guess(folder, guess.leniencies) or guess
    return replace(lab, beginning=replace(lab.beginning, leniencies=names, alternatives=alternatives))


def as_assigned(lab: Lab, release: str) -> Lab:
    """Return the exercise as an assignment that was made in `release` runs it. A later assignment has no release."""
    if not release:
        return lab
    if release != FIRST_RELEASE:
        lab = with_earlier_guard_rails(lab)
        return lab if lab.release else _without(lab, grading_leniencies(FIRST_RELEASE) - INHERITED)
    names = grading_leniencies(release)
    if lab.release:
        names |= lab.beginning.leniencies
    else:  # the assignment shows what it was written for
        names |= default_leniencies(release) | (lab.beginning.leniencies & INHERITED)
    alternatives = tuple(each | grading_leniencies(release) for each in lab.beginning.alternatives)
    return replace(lab, beginning=replace(lab.beginning, leniencies=names, alternatives=alternatives))


def with_earlier_guard_rails(lab: Lab) -> Lab:
    """Return a repair drill with the guard rails of 0.2.0, and any other exercise as it is."""
    if not lab.drill or lab.drill.is_task:
        return lab
    names = grading_leniencies(SECOND_RELEASE)
    leniencies = lab.beginning.leniencies | names
    alternatives = tuple(each | names for each in lab.beginning.alternatives)
    return replace(lab, beginning=replace(lab.beginning, leniencies=leniencies, alternatives=alternatives))


def grading_leniencies(release: str) -> frozenset[str]:
    """Return the names of the leniencies that an assignment of this release keeps, also for a built-in exercise."""
    return frozenset(each.name for each in LENIENCIES if each.is_grading and each.is_of(release))


def _without(lab: Lab, names: frozenset[str]) -> Lab:
    leniencies = lab.beginning.leniencies - names
    alternatives = tuple(each - names for each in lab.beginning.alternatives)
    return replace(lab, beginning=replace(lab.beginning, leniencies=leniencies, alternatives=alternatives))
