"""The flags, the review and the links of a running exam, and the pass mark and study plan at its end."""

import re

import pytest
from django.urls import reverse

from core.models import Assignment, AssignmentWork, Exam, ExamTask
from core.teaching.classes.assigned_exams import exam_results
from core.teaching.classes.assigning import assignments
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.exam_column import documentation_of
from core.teaching.exams import running
from core.teaching.exams.results import review_choices
from core.teaching.exercise_format.loading.registry import drill_catalog
from core.teaching.runs.activities import activities
from core.teaching.topics.topics import topic_of
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.labs.drills.exams import Candidate, four_tasks
from tests.support.terminal.workstation.command_log import record_command

__all__ = ["four_tasks"]

pytestmark = pytest.mark.django_db(transaction=True)


def finish(outcome):
    """End the newest exam with one outcome for all tasks, and return their names."""
    exam = Exam.objects.last()
    Exam.objects.update(ended=exam.started + 1)
    exam.tasks.update(outcome=outcome)
    return set(exam.tasks.values_list("drill", flat=True))


def test_flags_are_stored_and_the_review_shows_the_work_so_far(four_tasks, client):
    candidate = Candidate(client)
    candidate.open(1)
    record_command(candidate.run.cluster_id, "kubectl get pods", is_continuation=False)
    candidate.column()
    headers = {"HX-Request": "true", "If-None-Match": client.get(f"{candidate.url}step")["ETag"]}

    def flag(number, value, **options):
        return client.post(f"{candidate.page}tasks/{number}/flag", {"flagged": value}, follow=True, **options)

    assert "Remove the flag" in flag(1, "true", headers=headers).text
    for number, value in ((3, "true"), (3, "true"), (4, "true"), (4, "false")):
        flag(number, value)
    assert (flag(1, "maybe").status_code, flag(5, "true").status_code) == (400, 404)
    assert "Task 3: Flagged" in client.get(candidate.url).text
    page = client.get(candidate.page)
    assert [
        text for text in ("Flagged: #1, #3<", "Not opened: #2, #3, #4<", "1 command") if text not in page.text
    ] == []
    assert [candidate.values["namespace"] in row.ticket for row in page.context["review"].rows[:2]] == [True, False]
    finish("failed")
    flag(1, "false")
    assert ExamTask.objects.get(number=1).is_flagged


def test_only_the_links_of_a_task_depend_on_its_subject():
    drills = {name: DrillLab(lab) for name, lab in drill_catalog().labs.items()}
    assert len({tuple(documentation_of(each)) for each in drills.values() if not each.card.is_task}) == 1
    for name, part in (("restrict-incoming-traffic", "/network-policies/"), ("install-a-helm-chart", "helm.sh")):
        assert part in documentation_of(drills[name])[0][1]


def test_unseen_tasks_come_first_unless_a_seed_is_entered(client, monkeypatch):
    monkeypatch.setattr(running, "DRAWN_MAX", 1)
    drawn, shows_seed = [], []
    for fields in ({}, {}, {"seed": 1}):
        page = client.post("/exams/cka-short/", fields).url
        drawn.append(finish("failed"))
        shows_seed.append("seed 1" in client.get(page).text)
    assert (drawn[0] & drawn[1], drawn[2]) == (set(), drawn[0])
    assert shows_seed == [True, False, True]


@pytest.mark.parametrize(("credit", "verdict"), [(0.5, "You reached the pass mark"), (0.499, "Below the pass mark")])
def test_the_study_plan_orders_topics_by_lost_points(client, credit, verdict):
    exam = Exam.objects.create(name="cka", seed=1, started=0, deadline=2, ended=1)
    tasks = (
        ("roll-back-and-tune-a-rollout", 12, "failed"),
        ("restrict-incoming-traffic", 20, "partial"),
        ("restrict-outgoing-traffic", 9, "skipped"),
        ("a-deleted-upload", 3, "failed"),
        ("join-a-node", 56, "passed"),
    )
    for number, (name, maximum, outcome) in enumerate(tasks, 1):
        fields = {"drill": name, "maximum": maximum, "outcome": outcome, "credit": credit}
        exam.tasks.create(number=number, domain="networking", seed=1, **fields)
    page = client.get(f"/exams/{exam.pk}/")
    assert verdict in page.text
    plan = [(entry.topic, round(entry.lost)) for entry in page.context["study_plan"]]
    assert plan == [(topic_of("restrict-incoming-traffic"), 19), (topic_of("roll-back-and-tune-a-rollout"), 12)]
    step = reverse("learn-step", args=["a-rollout-gone-wrong", "Without a gap"])
    for url in (reverse("learn-topic", args=[plan[1][0].name]), step, "/drills/roll-back-and-tune-a-rollout/"):
        assert f'href="{url}"' in page.text
        assert client.get(url).status_code == 200


def test_a_class_gets_weighted_points_and_no_study_plan_before_the_debrief(settings, monkeypatch):
    settings.IS_SHARED = True
    monkeypatch.setattr("core.teaching.exams.activity.open_task", lambda task: None)
    work = Assigned("exam/cka")
    page, assignment = work.open(), Assignment.objects.get()
    finish("passed")
    ExamTask.objects.filter(domain="troubleshooting").update(outcome="failed")
    score = activities()["exam"].score(AssignmentWork.objects.get())
    assert (score.points, score.maximum, assignments.choice_of(assignment).maximum) == (70, 100, 100)
    assert sum(row["maximum"] for row in exam_results.table(assignment)) == 100
    assert sum(review_choices(task)[-1] for task in ExamTask.objects.all()) == 100
    work.configure("debriefs")
    results = work.browser.get(page).text
    assert "Study plan" in results
    assert {work.browser.get(url).status_code for url in re.findall('href="(/(?:learn|drills)/.*?)"', results)} == {200}
    Assignment.objects.update(debriefs_open=4e9)
    assert "Study plan" not in work.browser.get(page).text
