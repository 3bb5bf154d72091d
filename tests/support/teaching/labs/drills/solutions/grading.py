"""Grades solutions as a learner's are graded."""

from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from core.simulator.jobs.client import JobClient
from core.teaching.drills.causes import covering_seeds
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.proofs import cached_expectations
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import judge
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.scripts.virtual_cluster import START, ScriptFailed
from tests.support.teaching.labs.drills.solutions.parsing import script_of


class Result(NamedTuple):
    is_expected: bool
    summary: str
    transcript: list[str]


def grade(folder, solutions, seed=1):
    """Yield a Result for each solution."""
    causes = read_lab(folder).drill.scripts.causes
    seeds = covering_seeds(causes, seed) or [seed]
    for cause, group in groupby(solutions, lambda each: each.cause):
        job = (grade_variant, folder, seeds[causes.index(cause) if cause else 0], list(group))
        for result in JobClient("proofs").results(lambda job=job: job):
            yield result if isinstance(result, Result) else Result(False, str(result), [])


def grade_variant(folder, seed, solutions):
    drill = DrillLab(read_lab(folder, seed=seed))
    broken = set_up(drill.lab.beginning, drill.scripts.setup, seed, START)
    expectations = cached_expectations(drill, broken)
    broken = broken._replace(files=drill.files_for_learner(broken.files or {}))
    for solution in solutions:
        label = f"{'correct' if solution.is_correct else 'false'}: {solution.name}"
        with broken.restore() as cluster:
            try:
                cluster.play(script_of(solution, drill))
            except (ScriptFailed, ValueError) as error:
                yield Result(False, f"{label}: the script failed: {error}", cluster.transcript)
                continue
            verdict = judge(cluster.state(), replace(expectations, files=cluster.home_files()))
        met = [number for number, is_met in enumerate(verdict.met, 1) if is_met]
        is_expected = solution.is_correct == (not verdict.problems) and set(met).isdisjoint(solution.unmet)
        sentences = dict.fromkeys([*verdict.problems, *(each.reason for each in verdict.failures if each.reason)])
        summary = f"{label}: {verdict.earned}/{verdict.maximum}, goals met: {met}. {' '.join(sentences)}"
        yield Result(is_expected, summary, cluster.transcript)
