"""Groups the students who may need help by their step, their first unmet goal, and their cluster's main incident.

A drill stores the goals of its last check. A lab has to be judged, so each call examines only the few clusters whose
results are oldest. A student whose cluster has not had its turn is grouped by the step alone.
"""

import re
from collections import defaultdict
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from core.lib.language import language
from core.models import Assignment, Cluster, LabRun
from core.teaching.classes.console import cluster_health, progress
from core.teaching.classes.console.progress import Row, Seat
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.goal_list import goal_names
from core.teaching.drills.steps import Repair
from core.teaching.exercise_format.clauses import AccessClause, FileGoal, Must
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps import ActStep
from core.teaching.parsing.text import inline_html
from core.teaching.runs.lab_run import LabSession

EXAMINED_MAX = 3  # clusters for each call
MAX_AGE = 30.0  # wall seconds after which a cluster is examined again
RESULTS_MAX = 1024  # in the cache
MEASUREMENT = re.compile(r"(?<![\w-])\d+(?:[.,]\d+)?")  # differs between clusters that have the same problem


class Obstacle(NamedTuple):
    """What a group has in common, in the reader's language. Each text can be empty."""

    step: str
    goal: str = ""
    incident: str = ""


@dataclass(slots=True)
class _Result:
    examined: float = 0
    goal: str = ""


def examine_clusters(assignment: Assignment, now: float) -> None:
    """Update the incidents and failed requests of a few running clusters. An exam shows neither."""
    if assignment.kind != "exam":
        running = Cluster.objects.filter(student__classroom=assignment, asleep=None).order_by("pk")
        cluster_health.examine_oldest(list(running.values_list("pk", flat=True)), now)


def groups_of(assignment: Assignment, lab: Lab, now: float) -> list[tuple[Obstacle, list[Row]]]:
    """Return the groups, the largest first. It changes no run and resumes no cluster."""
    seats = {seat.work_id: seat for seat in progress.seats_of(assignment)}
    students = progress.progress_of(assignment, lab, list(seats.values()), now, masks_commands=False)
    rows = [each.row for each in students if each.row.is_stuck]
    if not lab.drill:
        _examine_oldest([seats[row.work_id] for row in rows], lab, now)
    groups, shown = defaultdict(list), dict[Obstacle, Obstacle]()
    for row in rows:
        obstacle = _obstacle(lab, row, seats[row.work_id])
        key = obstacle._replace(incident=MEASUREMENT.sub("", obstacle.incident))
        groups[shown.setdefault(key, obstacle)].append(row)
    return sorted(groups.items(), key=lambda group: (-len(group[1]), group[0]))


def _obstacle(lab: Lab, row: Row, seat: Seat) -> Obstacle:
    if lab.drill:
        failures = seat.records.get(Repair.kind, {}).get("failures", {})
        unmet = (name for index, name in enumerate(goal_names(DrillLab(lab))) if str(index) in failures)
        return Obstacle(lab.translations.say(lab.title), next(map(inline_html, unmet), ""), row.health.incident)
    return Obstacle(f"{row.place} · {row.title}", _result_of(seat).goal, row.health.incident)


def _result_of(seat: Seat) -> _Result:
    return _cache_entry(seat.cluster, seat.step, seat.moved, language())


@lru_cache(RESULTS_MAX)
def _cache_entry(*key: object) -> _Result:
    return _Result()


def _examine_oldest(seats: list[Seat], lab: Lab, now: float) -> None:
    outdated = [seat for seat in seats if seat.asleep is None and now - _result_of(seat).examined > MAX_AGE]
    for seat in sorted(outdated, key=lambda seat: _result_of(seat).examined)[:EXAMINED_MAX]:
        result = _result_of(seat)
        result.examined = now  # first, so that a cluster that raises an error does not keep the others waiting
        try:
            run = LabRun.objects.select_related("cluster").get(cluster=seat.cluster)
            result.goal = _unmet_goal(LabSession(run, lab, is_read_only=True))
        except LabRun.DoesNotExist, Cluster.DoesNotExist:  # it has just been deleted
            continue


def _unmet_goal(session: LabSession) -> str:
    """A broken rule comes first, because waiting does not fix it. An unbroken rule is open, but is no obstacle."""
    if not isinstance(session.step, ActStep):
        return ""
    findings = session.judge().findings
    rules = {clause.say for clause in session.step.wants if not isinstance(clause, Must | FileGoal | AccessClause)}
    unmet = [each for each in findings if each.standing == StepStatus.WRONG]
    unmet += [each for each in findings if each.standing == StepStatus.OPEN and each.say not in rules]
    return session.lab.translations.say(unmet[0].say) if unmet else ""
