"""Finds the steps of a drill or a game day that a student can no longer pass. Each function waits for its jobs.

Shortcuts and weak designs are not played, because one that passes costs no student any points.
"""

from pathlib import Path

from core.lib.language import noted
from core.simulator.jobs.protocol import JobDied, JobFailed, JobStalled
from core.teaching.classes.waivers.class_content import NEEDS_KIT, NO_CLASS, ClassContent
from core.teaching.classes.waivers.failures import Failure, Outcome, impossible, unproven
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.proofs import cached_expectations, seeds_to_prove
from core.teaching.drills.script import Script
from core.teaching.drills.setup import BrokenCluster, set_up
from core.teaching.drills.verdict import Check, Expectations
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.expressions.compiling import BadExpression
from core.teaching.game_days.proofs import ANY, DESIGNS, check_claim, read_claims
from core.teaching.game_days.starting import first_state
from core.teaching.parsing.fields import text_of
from core.teaching.scripts import jobs
from core.teaching.scripts.virtual_cluster import START, ScriptFailed

SEED = 1
NO_REPAIR = noted("It has no repair that can be played without a running server.")


def prove_drill(folder: Path, content: ClassContent = NO_CLASS) -> Outcome:
    """Prove one variant of each cause. A failed one waives the step for all variants. Raises JobFailed."""
    outcomes = [jobs.call(prove_variant, folder, seed, content) for seed in seeds_to_prove(folder, [SEED])]
    failures = sorted((each for outcome in outcomes for each in outcome.failures), key=lambda each: each.is_waived)
    by_step = {failure.step: failure for failure in failures}
    return Outcome(tuple(by_step.values()), all(outcome.can_start for outcome in outcomes))


def prove_variant(folder: Path, seed: int, content: ClassContent = NO_CLASS) -> Outcome:
    """In a job: run the set-up and the symptom, and then the repairs until one passes."""
    drill = DrillLab(lab := content.add_to(read_lab(folder, seed=seed)))
    try:
        broken = set_up(lab.beginning, drill.scripts.setup, seed, START)
    except ScriptFailed as error:
        return impossible(lab.steps, error, can_start=False)
    content.store_kit()  # a student's set-up runs without it too
    try:
        with broken.restore() as cluster:
            cluster.play(drill.scripts.symptom)
    except ScriptFailed as error:
        return unproven(NEEDS_KIT) if content.is_needed_by(drill.scripts.symptom) else impossible(lab.steps, error)
    expectations = cached_expectations(drill, broken)
    broken = broken._replace(files=drill.files_for_learner(broken.files or {}))
    failures: list[Failure] = []
    for repair in (each for each in drill.scripts.repairs if not needs_server(each, drill.card.requires)):
        problem, has_passed = _try_repair(broken, expectations, repair)
        if problem:
            failures.append(Failure.of(drill.repair, problem, is_waived=False))
        if has_passed:
            return Outcome(tuple(failures[:1]))
    if content.is_needed_by(*drill.scripts.repairs):
        return unproven(NEEDS_KIT)
    return impossible([drill.repair], failures[0].problem) if failures else unproven(NO_REPAIR)


def _try_repair(broken: BrokenCluster, expectations: Expectations, repair: Script) -> tuple[str, bool]:
    """Return the first problem of a repair, and whether the check passes when all its commands have run."""
    try:
        with broken.restore() as cluster:
            cluster.play(repair)
            problem = _check_problem(Check(cluster, expectations), repair)
        return problem, not problem
    except (ScriptFailed, BadExpression) as error:
        problem = str(error)
    with broken.restore() as cluster:
        cluster.play(repair, ignores_errors=True)
        return problem, not _check_problem(Check(cluster, expectations), repair)


def _check_problem(check: Check, repair: Script) -> str:
    try:
        problems = " ".join(check.run().problems)
    except BadExpression as error:
        return str(error)
    return problems and f"{repair.place}:{repair.line}: the repair “{repair.name}” does not pass. {problems}"


def prove_game_day(folder: Path, content: ClassContent = NO_CLASS) -> Outcome:
    """Play the designs that must meet the objective, until one does. Raises BadLab or JobFailed."""
    lab = content.add_to(read_lab(folder, is_strict=False))
    try:
        state = first_state(lab, lab.experiment, SEED, START)
    except JobDied, JobStalled:
        raise
    except JobFailed as error:
        return impossible(lab.steps, error, can_start=False)
    problems: list[str] = []
    claims = [each for each in read_claims(text_of(folder / DESIGNS)) if each.is_met]
    for claim in claims:
        notes = check_claim(claim._replace(spends=ANY), state, lab)
        if not (found := [note.text for note in notes if note.is_problem]):
            return Outcome(tuple(Failure.of(lab.experiment, each, is_waived=False) for each in problems[:1]))
        problems += found
    if content.is_needed_by(*(claim.script for claim in claims)):
        return unproven(NEEDS_KIT)
    return impossible([lab.experiment], problems[0])
