"""Grades the mutants of a drill, and compares the survivors with its `== valid` sections.

Each mutant is a job of the runner, so the limit on a job's CPU time does not limit their number.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.mutants.grading import SURVIVED, Outcome, grade
from core.teaching.drills.mutants.mutant import Mutant
from core.teaching.drills.mutants.registry import MUTATIONS, mutants_of
from core.teaching.drills.mutants.solution import Solution
from core.teaching.drills.script import SCRIPTS
from core.teaching.drills.setup import set_up
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.scripts.jobs import JobFailed, call
from core.teaching.scripts.proof import Note
from core.teaching.scripts.virtual_cluster import START

PROGRESS = "mutant "
SURVIVOR = (
    "{file}:{line}: the mutant “{name}” {detail}. "
    "Make the goals stricter. If it is a correct solution, add `== valid: {name}` and the reason."
)
STALE = "{file}:{line}: no mutant “{name}” survives; remove this section, or correct its name"


def check_mutants(folder: Path, seeds: Sequence[int], mutations: Sequence[str] = tuple(MUTATIONS)) -> Iterator[Note]:
    """Yield the progress, the transcripts, the unrecorded survivors and the stale records. Raises BadLab.

    A record is stale if its mutant survives with none of the seeds.
    """
    records: dict[int, str] = {}
    confirmed: set[int] = set()
    for seed in seeds:
        drill = DrillLab(read_lab(folder, seed=seed))
        records |= {each.line: each.name for each in drill.scripts.valid_mutants}
        try:
            yield from _check_variant(drill, mutations, confirmed)
        except JobFailed as error:
            yield Note(f"the mutants of the seed {seed} could not be checked: {error}")
            return
    skipped = MUTATIONS.keys() - set(mutations)
    for line, name in records.items():
        if line not in confirmed and name.partition(" ")[0] not in skipped:
            yield Note(STALE.format(file=SCRIPTS, line=line, name=name))


def _check_variant(drill: DrillLab, mutations: Sequence[str], confirmed: set[int]) -> Iterator[Note]:
    """Add the line of each record whose mutant survives to `confirmed`."""
    records = {each.name: each.line for each in drill.scripts.valid_mutants}
    mutants = [(solution, each) for solution in _solutions(drill) for each in call(mutants_of, solution, mutations)]
    outcomes: dict[str, Outcome] = {}
    for number, (solution, mutant) in enumerate(mutants, 1):
        if mutant.key not in outcomes:
            outcomes[mutant.key] = call(grade, solution.broken, solution.expectations, mutant)
        outcome = outcomes[mutant.key]
        is_valid = outcome.result == SURVIVED and mutant.name in records
        result = "valid" if is_valid else outcome.result
        yield Note(f"{PROGRESS}{number} of {len(mutants)} (seed {drill.card.seed}): {mutant.name}: {result}", False)
        yield _transcript(mutant, outcome)
        if is_valid:
            confirmed.add(records[mutant.name])
        elif outcome.result == SURVIVED:
            yield Note(
                SURVIVOR.format(file=SCRIPTS, line=solution.script.line, name=mutant.name, detail=outcome.detail)
            )


def _solutions(drill: DrillLab) -> list[Solution]:
    """Return the repairs that run without a server. They share one set-up."""
    broken = call(set_up, drill.lab.beginning, drill.scripts.setup, drill.card.seed, START)
    broken = broken._replace(files=drill.files_for_learner(broken.files or {}))
    expectations = drill.expectations(broken.state.time, broken.baseline)
    own_overrides = call(expectations.own_overrides)  # the check of each forgery would repeat a set-up for them
    expectations = replace(expectations, own_overrides=own_overrides.copy)
    repairs = [each for each in drill.scripts.repairs if not needs_server(each, drill.card.requires)]
    return [Solution(each, broken, expectations, is_first=each is repairs[0]) for each in repairs]


def _transcript(mutant: Mutant, outcome: Outcome) -> Note:
    return Note("\n".join([f"== {mutant.name}", *outcome.transcript]), False)
