"""Proves that a game day's naive design misses its objective, and that the designs in `designs.txt` do as they say."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.protocol import JobStalled
from core.teaching.drills import jobs
from core.teaching.exercise_format.loading.loader import LESSON, read_lab
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.budget import Result
from core.teaching.game_days.measuring import measure
from core.teaching.game_days.own_application.jobs import measure_application
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.game_days.starting import first_state
from core.teaching.game_days.step import Experiment
from core.teaching.parsing.fields import BadLab, text_of
from core.teaching.scripts.manual_roles import read_script_without_roles
from core.teaching.scripts.proof import Note
from core.teaching.scripts.script import Script, read_script
from core.teaching.scripts.virtual_cluster import START

DESIGNS = "designs.txt"
ANY = range(10**9)  # percent of the budget
HEADING = re.compile(r"== *(meets|misses)(?: +(\d{1,6})\.\.(\d{1,6})%)?: *(\S.*?) *")
BAD_HEADING = (
    "expected `== meets: NAME` or `== misses: NAME`, with an optional range such as `== misses 150..250%: NAME`"
)


class Claim(NamedTuple):
    """The commands that make a design, whether it meets the objective, and the percentage of the budget it spends."""

    script: Script
    name: str
    is_met: bool
    spends: range


NAIVE = Claim(Script(DESIGNS), "the untouched cluster", False, range(101, 10**9))


def is_game_day(folder: Path) -> bool:
    """Return whether a folder has the step of a game day, even if that step has an error."""
    with suppress(BadLab):
        return re.search(r"^kind: *(experiment|resilience)\b", text_of(folder / LESSON), re.MULTILINE) is not None
    return False


def read_claims(text: str) -> list[Claim]:
    """Parse `designs.txt`. Raises BadLab."""
    lines = [line.rstrip() for line in text.splitlines()]
    starts = [index for index, line in enumerate(lines) if line.startswith("==")]
    if before := read_script(DESIGNS, "\n".join(lines[: min(starts, default=len(lines))])).commands:
        raise BadLab(DESIGNS, before[0].line, BAD_HEADING)
    claims = []
    for start, end in pairwise([*starts, len(lines)]):
        if not (heading := HEADING.fullmatch(lines[start])):
            raise BadLab(DESIGNS, start + 1, BAD_HEADING)
        script = read_script_without_roles(DESIGNS, "\n".join(lines[start + 1 : end]), start + 2)
        spends = range(int(heading[2]), int(heading[3]) + 1) if heading[2] else ANY
        claims.append(Claim(script, f"the design “{heading[4]}”", heading[1] == "meets", spends))
    if not any(claim.is_met for claim in claims):
        raise BadLab(DESIGNS, 1, "add a design that meets the objective, under `== meets: NAME`")
    return claims


def prove(folder: Path, seed: int, most: int | None = None, others: Sequence[Claim] = ()) -> Iterator[Note]:
    """Yield every problem of a game day with one seed, and each design's result.

    `most` limits the designs of the file, and `others` adds to them.
    """
    try:
        lab = read_lab(folder)
        yield from (Note(str(problem)) for problem in lab.translations.problems)
        if lab.experiment is None or sum(isinstance(step, Experiment | Resilience) for step in lab.steps) > 1:
            raise BadLab(LESSON, 1, "a game day must have exactly one experiment step or resilience step")
        claims = read_claims(text_of(folder / DESIGNS))
        state = first_state(lab, lab.experiment, seed, START)
    except (BadLab, jobs.JobFailed) as error:
        yield Note(str(error))
        return
    untouched = NAIVE._replace(spends=ANY) if isinstance(lab.experiment, Resilience) else NAIVE
    for claim in (untouched, *claims[:most], *others):
        yield from check_claim(claim, state, lab)


def check_claim(claim: Claim, state: Checkpoint, lab: Lab) -> Iterator[Note]:
    """Yield the result of one design in the cluster `state`, and its problem if it has one."""
    try:
        designed = jobs.play(state, claim.script) if claim.script.commands else state
        result = _measure(designed, state, lab)
    except JobStalled:
        raise
    except jobs.JobFailed as error:
        yield Note(str(error))
        return
    where, summary = f"{DESIGNS}:{max(claim.script.line - 1, 1)}: {claim.name}", _summary(result)
    yield Note(f"{where}: {summary}", False)
    if result.is_met != claim.is_met:
        yield Note(f"{where} must {'meet' if claim.is_met else 'miss'} the objective. {summary}")
    elif result.spent not in claim.spends:
        yield Note(f"{where} spends less or more of the budget than it must. {summary}")


def _measure(state: Checkpoint, first: Checkpoint, lab: Lab) -> Result | ApplicationResult:
    if isinstance(lab.experiment, Resilience):
        return measure_application(state, first, lab)
    return jobs.call(measure, state, lab.beginning, lab.experiment)


def _summary(result: Result | ApplicationResult) -> str:
    if isinstance(result, ApplicationResult):
        outages = ", ".join(f"{fault} {seconds} s" for fault, seconds in result.outages.items()) or "none judged"
        missed = ", ".join(result.missed) or "none"
        return (
            " ".join(result.problems) or f"The outages ({outages}) are {result.spent}% of the budget. Missed: {missed}."
        )
    spent = f"{result.failed} bad requests are {result.spent}% of the budget; the longest outage is {result.outage} s."
    return " ".join([spent, *result.problems])
