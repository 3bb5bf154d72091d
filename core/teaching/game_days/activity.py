"""Game days as assignments, and the ranking of a class."""

from typing import Any, ClassVar

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, ExperimentRun
from core.teaching.exercise_format.loading.registry import UnknownLab, game_day_catalog, lab_named
from core.teaching.game_days.session import best_of, outcome_of
from core.teaching.game_days.starting import start_game_day
from core.teaching.runs.activities import Choice, LabActivity, assign_cluster
from core.teaching.runs.class_images import with_class_images
from core.teaching.runs.points import maximum_of
from core.teaching.runs.waivers import can_start


class GameDayActivity(LabActivity):
    """A game day. All students of an assignment get the same seed, so that their results can be compared."""

    kind: ClassVar[str] = "game-day"
    label: ClassVar[str] = marked("Game day")

    def choices(self) -> list[Choice]:
        """Return the game days that this server can run."""
        labs = [lab for lab in game_day_catalog().values() if lab.is_available]
        return [Choice(lab.name, lab.translations.say(lab.title), maximum_of(lab)) for lab in labs]

    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Start the game day with the seed of the assignment, in place of the student's."""
        edition = work.classroom.edition
        if (lab := lab_named(name, edition=edition)).experiment is None:
            raise UnknownLab(name)
        if not can_start(name, work.classroom):
            super().start(name, work, seed, cluster_name)
            return
        run = start_game_day(with_class_images(lab, work), work.classroom_id, cluster_name, edition)
        assign_cluster(work, run.cluster)


def ranking(assignment: Assignment) -> list[dict[str, Any]]:
    """Return the rows of `game_days/ranking.html`: each student's best run, best first. Equal results share a place."""
    runs: dict[int, list[ExperimentRun]] = {}
    of_class = ExperimentRun.objects.filter(run__cluster__student__classroom=assignment)
    for run in of_class.select_related("run").defer("design", "run__steps"):
        runs.setdefault(run.run.cluster_id, []).append(run)
    works = assignment.students.filter(cluster__in=runs).select_related("cluster", "enrollment")
    found = [
        (result, work, best.number, runs[best.run.cluster_id][-1].number)
        for work in works
        if (best := best_of(runs[work.cluster_id or 0])) and (result := outcome_of(best))
    ]
    ranks = sorted(result.rank for result, *_ in found)
    return [
        {"place": ranks.index(result.rank) + 1, "work": work, "result": result, "best": best, "runs": count}
        for result, work, best, count in sorted(found, key=lambda row: (row[0].rank, row[1].name))
    ]
