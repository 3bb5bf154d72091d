"""Selects the leniencies of an exercise, from the field `release` or else from its files.

Exercises of 0.1.0 and 0.2.0 lack the field. Such an exercise keeps each leniency unless it relies on the later behavior.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from pathlib import Path

from core.lib.kube.leniencies import (
    ACCESS_RAILS,
    CURRENT_RELEASE,
    FIRST_RELEASE,
    GUARD_RAILS,
    LENIENCIES,
    OWN_PROGRAMS,
    RELEASES,
    WORKAROUNDS,
    Leniency,
)
from core.teaching.labs.loading.images import description_files
from core.teaching.labs.model.lab import Lab
from core.teaching.labs.parsing.fields import BadLab, Fields, text_of

FIELD = "release"
FIELD_LINE = re.compile(rf"^{FIELD}:.*\n?", re.MULTILINE)
SCRIPT_FILES = ("scripts.txt", "solution.txt", "designs.txt")
SECOND_RELEASE = RELEASES[1]
INHERITED = frozenset(each.name for each in LENIENCIES if each.is_inherited)
SYNTAX_OF_SECOND_RELEASE = re.compile(
    r"^kind: *task\b|^(?:requires|cpu_budget):|^rate: *[\"']?(?:[5-9]|\d[\d/-])|^== *cause\b|\btraffic\["
    r"|cluster-viz\.dev/(?:users|shop/)|williamyeh/hey|\bload service/\S{1,200} \d+[-/]"
    r"|image\.toml:.{0,9}\n(?:(?: .*)?\n){0,60}? +(?:(?:workers|queue|calls) *=|\[\[(?:\w+\.)?calls\]\])",
    re.MULTILINE,
)
SENTENCE_END = re.compile(r"(?<=\. )|(?<=\n)")
WRAPPED_LINE = re.compile(r"(?<=[\w,`])\n(?=`?\w)(?!\w+[:.] |\w+:\n)")  # of a paragraph, and not of YAML or a list
ASIDE = re.compile(
    r"\breal (?:cluster|API server|Kubernetes|node)|\bin production\b|\bsimulat(?:or|ed|ion)|\bnot simulate"
    r"|(?:\bnot?|n['’]t) (?:need|required?|have to)|\bneeds? no\b|\bis (?:ignored|optional)\b"
    r"|^\W*If (?:an?|you (?:see|get)) |\b(?:you would|usually|often|typically|a common|EKS|GKE|AKS)\b",
    re.IGNORECASE,
)
"""A sentence about a real cluster, a general case or what you can omit does not show what the exercise relies on."""


def read_release(card: Fields) -> str:
    """Take the field from `lab.yaml`, and return its value or an empty string."""
    if not card.has(FIELD):
        return ""
    release = card.take(FIELD, str)
    if release not in RELEASES:
        card.report(f"unknown release {release!r}; upgrade cluster-viz, or choose from: {', '.join(RELEASES)}", FIELD)
        return CURRENT_RELEASE
    return release


def without_release(card_text: str) -> str:
    """Return `lab.yaml` without the field, which is no part of the text that a submission refers to."""
    return FIELD_LINE.sub("", card_text, count=1)


def with_leniencies(lab: Lab, folder: Path, card_text: str, lesson: str) -> Lab:
    """Return the exercise with the leniencies of its cluster, and the other sets that a drill's symptom may need."""
    if lab.release == CURRENT_RELEASE:
        return lab
    commands = "\n".join([card_text, *_scripts(folder)])
    everything = "\n".join([commands, WRAPPED_LINE.sub(" ", lesson)])
    release = lab.release
    if not release and (description_files(folder) or SYNTAX_OF_SECOND_RELEASE.search(everything)):
        release = SECOND_RELEASE
    names = _select(release, commands if lab.drill else everything)  # a drill's lesson also lists wrong causes
    if lab.drill and release != FIRST_RELEASE:  # only its symptom can ask for a behavior that fails correct work
        names -= {each.name for each in LENIENCIES if each.only_if}
    if lab.drill:  # its fault can rely on these although its scripts do not show that
        names |= INHERITED
    else:
        names -= {each.name for each in (OWN_PROGRAMS, WORKAROUNDS, ACCESS_RAILS, *GUARD_RAILS.values())}
    alternatives = tuple(each for each in _alternatives(release, names) if each != names)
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
        names |= _select(release, "") | (lab.beginning.leniencies & INHERITED)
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


def _scripts(folder: Path) -> Iterator[str]:
    for name in SCRIPT_FILES:
        with suppress(BadLab):  # each is optional, and the code that plays it reports its errors
            yield text_of(folder / name)


@lru_cache(16)  # a drill is read once for each seed
def _select(release: str, text: str) -> frozenset[str]:
    evidence = "".join(each for each in SENTENCE_END.split(text) if not ASIDE.search(each))
    candidates = [each for each in LENIENCIES if not release or each.is_of(release)]
    return frozenset(each.name for each in candidates if (release and each.is_default) or _fits(each, evidence))


def _fits(leniency: Leniency, text: str) -> bool:
    flags = re.IGNORECASE | re.MULTILINE
    if re.search(leniency.always_if, text, flags):
        return True
    return bool(re.search(leniency.only_if, text, flags)) and not re.search(leniency.unless, text, flags)


def _alternatives(release: str, selected: frozenset[str]) -> Iterator[frozenset[str]]:
    """Yield the behavior of each release that the exercise can be from, and then today's."""
    if release != FIRST_RELEASE:
        yield _select(SECOND_RELEASE, "") | INHERITED
        yield frozenset(each.name for each in LENIENCIES if each.release == SECOND_RELEASE)
    if not release:
        of_first = (each for each in LENIENCIES if each.is_of(FIRST_RELEASE))
        yield frozenset(each.name for each in of_first if each.name in selected or not each.is_grading)
    if release != FIRST_RELEASE:
        yield frozenset()
