"""What the column of a drill shows in an exam: the other tasks, the flags, and links to documentation."""

from typing import Any

from core.lib.language import marked, tr
from core.models import ExamTask, LabRun
from core.models.exam_pause import TASK_INFIX
from core.simulator.engine.clock import WallClock
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.session import DrillSession
from core.teaching.topics.topics import topic_of

GENERAL = (
    (marked("kubectl quick reference"), "https://kubernetes.io/docs/reference/kubectl/quick-reference/"),
    ("kubernetes.io/docs", "https://kubernetes.io/docs/home/"),
)
HELM = "helm.sh/docs", "https://helm.sh/docs/"
TROUBLESHOOTING = marked("Troubleshooting"), "https://kubernetes.io/docs/tasks/debug/"


def exam_context(session: DrillSession) -> dict[str, Any] | None:
    """Return `exam` for `drills/column.html`, or None outside an exam."""
    if (task := session.exam_task) is None:
        return None
    tasks = task.exam.tasks.defer("state")
    return {
        "id": task.exam_id,
        "number": task.number,
        "maximum": task.maximum,
        "is_dropped": task.is_dropped,
        "awarded": task.awarded,
        "is_flagged": task.is_flagged,
        "is_running": session.is_in_exam,
        "seconds_left": task.exam.seconds_left(WallClock().wall()),
        "tasks": [(each.number, each.is_flagged) for each in tasks],
        "documentation": documentation_of(session.drill),
    }


def documentation_of(drill: DrillLab) -> list[tuple[str, str]]:
    """Return titles and URLs. Every repair has the same ones, because its topic would give away the cause."""
    links = list(GENERAL)
    if not drill.card.is_task:
        links.insert(0, TROUBLESHOOTING)
    elif "helm" in drill.card.requires:
        links.insert(0, HELM)
    elif topic := topic_of(drill.lab.name):
        links.insert(0, (topic.title, topic.documentation))
    return [(tr(title), url) for title, url in links]


def flagged_tasks(run: LabRun) -> list[int]:
    """Return the numbers of the flagged tasks in the run's exam."""
    if TASK_INFIX not in run.cluster.name:
        return []
    return list(ExamTask.objects.filter(exam__tasks__run=run, is_flagged=True).values_list("number", flat=True))


def correction_of(run: LabRun) -> tuple[bool, float | None] | None:
    """Return whether the run's task is dropped, and its points from an instructor."""
    if TASK_INFIX not in run.cluster.name:
        return None
    return ExamTask.objects.filter(run=run).values_list("is_dropped", "awarded").first()
