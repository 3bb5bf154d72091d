"""Takes an exam with four tasks through its views."""

import pytest

from core.models import ExamTask, LabRun
from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exams import plans
from core.teaching.exams.formats import DrawnTask
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.scripts import checks
from tests.support.teaching.labs.drills.runs import NAME, SEED, Learner, broken_cluster


class Candidate(Learner):
    """Takes an exam whose four tasks are the same variant of one drill."""

    def __init__(self, client):
        self.client, self.page = client, client.post("/exams/cka-short/").url
        self.drill = DrillLab(lab_named(NAME, SEED))
        self.values = self.drill.card.variant.values

    @property
    def run(self):
        return LabRun.objects.get(cluster__name=self.url.split("/")[2])

    def open(self, number):
        self.url = self.client.post(f"{self.page}tasks/{number}").url


def outcomes():
    for run in LabRun.objects.all():
        checks.wait(run.pk)
    return list(ExamTask.objects.values_list("is_diagnosed", "outcome"))


def fail(*_):
    raise jobs.JobFailed


@pytest.fixture
def four_tasks(transactional_db, monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    monkeypatch.setattr(plans, "plan_of", lambda *_: plans.Plan([DrawnTask(NAME, "networking", SEED)] * 4, 40))
