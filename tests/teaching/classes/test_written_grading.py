"""An instructor grades written answers, and the stored score follows."""

import pytest

from core.models import AssignmentWork, Cluster, FrozenSubmission
from core.simulator.engine.creation import clusters
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.runs.lab_run import LabSession
from tests.support.teaching.classroom.staff import staffed
from tests.support.teaching.classroom.submissions import hand_in, work_on
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["home"]


@pytest.mark.django_db(transaction=True)
def test_grade_can_be_given_lowered_and_withdrawn(client, home):
    lab = read_lab(write_lab(home, "---\nkind: write\ntitle: Explain\nask: Why?\npoints: 4\n---\n"))
    assignment = roster.open_class(lab)
    student = roster.join(assignment, "Ada")
    LabSession(student.cluster.run, lab).answer("<b>Because</b>")
    student.refresh_from_db()
    answered, url = student.cluster.run.steps["Explain"]["answered"], f"/class/{assignment.code}/written-answers/"

    def grade(typed, digest=None):
        page = client.get(url)
        assert "&lt;b&gt;Because" in page.text
        (sheet,) = page.context["sheets"]
        shown = f"{digest or sheet.rows[0].answer.digest} {sheet.rows[0].awarded}"
        form = {"sheet": sheet.key, f"points-{student.pk}": typed, f"shown-{student.pk}": shown}
        text = client.post(url, form, follow=True).text
        student.refresh_from_db()
        assert student.submissions[-1]["points"] == student.points
        assert student.submissions[-1]["time"] <= max(answered, student.seen)
        return text, student.points

    assert grade("3,5")[1] == 3.5
    assert grade("1")[1] == 1
    for typed, digest, error in (
        ("5", None, "from 0 to 4"),
        ("good", None, "from 0 to 4"),
        ("2", "old", "has changed"),
    ):
        text, points = grade(typed, digest)
        assert (error in text, points) == (True, 1)
    assert grade("")[1] == 0


@pytest.mark.django_db(transaction=True)
def test_an_assistant_grades_an_answer_without_its_secrets(home, settings):
    settings.IS_SHARED = True
    write_lab(home, "---\nkind: write\ntitle: Explain\nask: Why?\n---\n")
    work, colleague, assistant, _ = staffed("lab/mine")
    secret = {"metadata": {"name": "login", "namespace": "default"}, "stringData": {"a": "planted-1"}}
    work_on("alpha").create("secrets", secret)
    work.do("answer", "It is planted-1.")
    hand_in(work)
    url, run = f"{work.base}written-answers/", f"runs/{AssignmentWork.objects.get().pk}/"
    assert "It is planted-1." in colleague.get(url).text
    assert "It is •••" in assistant.get(url).text
    for path in ("", "results.csv", "results.json", run, f"{run}review/"):
        assert "planted" not in assistant.get(work.base + path, follow=True).text, path
    FrozenSubmission.objects.update(cluster=None)  # no submission has the Secret
    clusters.delete(Cluster.objects.get())
    assert "It is •••" in assistant.get(url).text
    assert "It is planted-1." in colleague.get(url).text
