"""A step that keeps its id can get a new title: stored data stays valid, and every page shows the new title."""

import io

import pytest

from core.models import Cluster
from core.teaching.classes.console import actions, answers, progress
from core.teaching.classes.enrollment import roster
from core.teaching.classes.grading import grade_changes
from core.teaching.exercise_format.loading.loader import read_lab, read_steps
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.views import session_of
from core.teaching.parsing.fields import BadLab
from core.teaching.runs.grading import OTHER_EDITION, grade
from core.teaching.runs.report import side_by_side, spreadsheet
from core.teaching.runs.submissions import Origin, create_submission

CARD = """title: A lab
about: Of nothing.
minutes: 1
concepts: []
misconceptions: [{belief: It is no., step: Old question}]
members: 1
workers: 0
"""
LESSON = """---
kind: predict
title: Old question
ask: Is it?
choices: {is: It is, is-not: It is not}
truth: "'is'"
---

---
kind: act
title: Old task
wants: [{that: "false", say: It is done.}]
---

---
kind: act
title: Undo it
after: Old task
wants: [{that: "true", say: It is undone.}]
---
"""
RETITLED = LESSON.replace("title: Old question", "id: Old question\ntitle: New question").replace(
    "title: Old task", "id: Old task\ntitle: New task"
)


@pytest.fixture
def folder(tmp_path, settings):
    settings.LABS = [tmp_path]
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine" / "lab.yaml").write_text(CARD)
    (tmp_path / "mine" / "lesson.md").write_text(LESSON)
    return tmp_path / "mine"


def test_id_defaults_to_the_title():
    assert [step.id for step in read_steps(RETITLED)] == ["Old question", "Old task", "Undo it"]


@pytest.mark.parametrize(
    ("line", "error"),
    [("id: Old task", "two steps have the id 'Old task'"), ("id: ' '", "lesson.md:17: 'id' must not be empty")],
)
def test_bad_id_is_refused(line, error):
    with pytest.raises(BadLab, match=error):
        read_steps(RETITLED.replace("title: Undo it", f"{line}\ntitle: Undo it").replace("\n\n", "\n"))


@pytest.mark.parametrize("name", ["Old", "New"])
def test_step_is_named_by_id_or_title(folder, name):
    (folder / "lab.yaml").write_text(CARD.replace("Old", name))
    (folder / "lesson.md").write_text(RETITLED.replace("after: Old", f"after: {name}"))
    lab = read_lab(folder)
    assert (lab.misconceptions[0].step, lab.steps[2].after) == ("Old question", "Old task")


@pytest.mark.django_db(transaction=True)
def test_stored_data_survives_new_titles(folder, client):
    classroom = roster.open_class(lab_named("mine"))
    client.post("/join/", {"code": classroom.code, "name": "Eve"})
    run = session_of(Cluster.objects.get(student__enrollment__name="Eve"))
    run.answer("is-not")
    run.go_on()
    run.go_on()
    actions.perform(classroom.course, "tell", actions.Arguments(step="Old question", shown="truth"), "grace")
    submission = create_submission(run)
    before = grade(io.BytesIO(submission))

    (folder / "lesson.md").write_text(RETITLED)
    (folder / "lab.yaml").write_text(CARD.replace("A lab", "A better title"))
    grade_changes.regrade(classroom, grade_changes.Reason("grace"))

    run = session_of(Cluster.objects.get(student__enrollment__name="Eve"))
    assert set(run.run.steps) == {"Old question", "Old task", "Undo it"}
    assert run.judge().findings[0].say == "Go back and pass “New task” first."
    assert [(fact.given, fact.is_met) for fact in run.facts()] == [("is-not", False)]

    classroom.refresh_from_db()
    lab, seats = run.lab, progress.seats_of(classroom)
    (poll,) = answers.polls(classroom, lab, seats)
    assert (poll.step_id, poll.title, poll.answered, poll.shown) == ("Old question", "New question", 1, "truth")
    assert list(poll.as_json()) == ["title", "ask", "answered", "bars", "shown"]
    assert answers.misconceptions(classroom, lab, seats) == [answers.Believed("It is no.", "New question", 1, 1, True)]
    assert [row["step"] for row in answers.table(classroom)] == ["New question", "New task", "Undo it"]
    assert "“New question”" in actions.last_action(classroom.course)
    run.go_to(0)
    (only,) = progress.progress_of(classroom, lab, progress.seats_of(classroom), 0)
    assert (only.row.title, only.row.tries) == ("New question", 1)

    checkpoints = client.get(f"/clusters/{run.run.cluster.name}/inspect/moments/").content.decode()
    assert "New task" in checkpoints
    assert "Old task" not in checkpoints

    after = grade(io.BytesIO(submission))
    assert (after.origin, after.notes) == (Origin.SEALED, (OTHER_EDITION,))
    assert [(row.passed, row.right) for row in after.rows] == [(True, False), (False, None), (False, None)]
    assert "New question" in spreadsheet([("eve.cvz", after)])
    assert len(side_by_side(("before", before), ("after", after)).splitlines()) == 4
