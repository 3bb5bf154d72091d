"""Guesses the leniencies of an exercise of 0.1.0 or 0.2.0 from its files. Those releases had no field `release`.

Such an exercise keeps each leniency unless it relies on the later behavior. Do not change these rules: released exercises
depend on their results.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from core.lib.kube.leniencies import (
    ACCESS_RAILS,
    FIRST_RELEASE,
    GUARD_RAILS,
    LENIENCIES,
    OWN_PROGRAMS,
    PROBE_BACKOFF,
    WORKAROUNDS,
    Leniency,
)
from core.lib.releases import NUMBERS
from core.teaching.exercise_format.loading.images import description_files
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.parsing.fields import BadLab, text_of

SCRIPT_FILES = ("scripts.txt", "solution.txt", "designs.txt")
SECOND_RELEASE = NUMBERS[1]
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


class Guess(NamedTuple):
    """The leniencies of an exercise's cluster, and the other sets that a drill's symptom may need."""

    leniencies: frozenset[str]
    alternatives: tuple[frozenset[str], ...]


def guess_leniencies(lab: Lab, folder: Path, card_text: str, lesson: str) -> Guess:
    """Return the leniencies that fit the files."""
    commands = "\n".join([card_text, *scripts_in(folder)])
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
    return Guess(names, tuple(each for each in _alternatives(release, names) if each != names))


def default_leniencies(release: str) -> frozenset[str]:
    """Return the leniencies that an exercise of this release keeps, whatever its files contain."""
    return _select(release, "")


def fitting_leniencies(release: str, folder: Path, card_text: str, lesson: str) -> frozenset[str]:
    """Return the leniencies of an exercise that names its release: the defaults, and those that its files rely on."""
    return _select(release, "\n".join([card_text, *scripts_in(folder), lesson]))


def demo_leniencies(release: str, script: str) -> frozenset[str]:
    """Return the leniencies of a demo: only the earlier back-off, if a command or its expected output relies on it."""
    commands = "\n".join(line for line in script.splitlines() if not line.startswith("#"))
    is_earlier = not release or PROBE_BACKOFF.is_of(release)
    return frozenset([PROBE_BACKOFF.name] if is_earlier and _fits(PROBE_BACKOFF, commands) else [])


def scripts_in(folder: Path) -> Iterator[str]:
    """Yield the text of each script that the exercise has."""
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
