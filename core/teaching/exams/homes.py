"""Gives a home directory to a stored exam that has none, so that it can run."""

from django.db import transaction

from core.models import Exam, LabRun
from core.models.turns import turn
from core.terminal.workstation.home import HomeDirectory, create_exam_home
from core.terminal.workstation.task_files import TICKET, learner_files


def move_to_own_home(exam: Exam) -> None:
    """Copy the home directory that its tasks have used. The learner's own keeps all of its files."""
    with turn(), transaction.atomic():
        runs = list(LabRun.objects.filter(exam_task__exam=exam).select_related("cluster"))
        files = {path: inode for run in runs for path, inode in learner_files(run).items()}
        home = HomeDirectory(create_exam_home(exam))
        home.reload()
        home.add(files)
        home.save()
        for run in runs:
            if "home" in run.steps[TICKET]:  # otherwise, the next terminal would replace the answers
                run.steps[TICKET]["home"] = home.id
                run.save(update_fields=["steps"])
