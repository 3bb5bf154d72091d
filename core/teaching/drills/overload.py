"""Limits the work of a check, and decides whether the learner's own workload is why it exceeds that limit."""

from contextlib import suppress
from dataclasses import replace
from math import inf

from core.lib.language import noted
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.work import metered
from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.script import Script
from core.teaching.drills.setup import BrokenCluster
from core.teaching.drills.verdict import OVERLOAD, Expectations, Verdict, judge
from core.teaching.goals.home_files import provided_files
from core.teaching.scripts.virtual_cluster import ScriptFailed

WORK_MAX = 250_000  # units; the check of a typical drill takes 15,000
FACTOR = 4  # a check can always take this many times the work that the drill's own solution causes
TOO_MANY_PODS = noted("The Pods that you added used up the resources of the check.")


def judge_within_limit(state: Checkpoint, expectations: Expectations, drill: DrillLab) -> Verdict:
    """Return the verdict, whose stage is OVERLOAD if the cluster causes far more work than the drill needs.

    Raises JobFailed.
    """
    if verdict := jobs.judge(state, expectations, WORK_MAX):
        return verdict
    broken = jobs.set_up(drill)
    original = drill.expectations(broken.state.time)
    solution = next(iter(drill.scripts.repairs), Script(""))
    limit = FACTOR * jobs.call(work_of_solution, broken, solution, original)
    if limit > WORK_MAX and (verdict := jobs.judge(state, expectations, limit)):
        return verdict
    criteria = expectations.criteria
    return Verdict(OVERLOAD, (TOO_MANY_PODS,), (False,) * len(criteria.wants), maximum=criteria.maximum)


def work_of_solution(broken: BrokenCluster, solution: Script, expectations: Expectations) -> int:
    """Return the work of checking the drill's own solution. It runs on the runner."""
    solved = after_solution(broken, solution)
    return metered(inf, judge, solved.state, replace(expectations, files=solved.files or {}))[1]


def after_solution(broken: BrokenCluster, solution: Script) -> BrokenCluster:
    """Return the cluster and its files after as much of a script as works on the runner, which has no Helm."""
    with broken.restore() as cluster:
        with suppress(ScriptFailed):
            cluster.play(solution)
        return broken._replace(state=cluster.state(), files=provided_files(cluster.home_files()))
