"""The labs and steps that were added after 0.5.0 change no grade, no week and no progress of that release."""

import io
import shutil
from datetime import date

import pytest

from core.lib.releases import COMMITS, is_at_least
from core.models import ArchivedRun, Assignment, Course, Enrollment, LabRun
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.classes.assigning.topic_assignments import assign_topics
from core.teaching.classes.class_settings import courses
from core.teaching.exams.taught import taught_before
from core.teaching.exercise_format.loading import registry
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.grading import grade
from core.teaching.runs.progress import Progress, progress_of
from core.teaching.runs.result import Status
from core.teaching.topics.topics import LAB, topic_named, topic_of, topics
from core.web.common.access.visitor import Visitor
from tests.support.teaching.classroom.assignments import Assigned

RELEASED = COMMITS["0.5.0"]
EXTENDED = [topic for topic in topics() if topic.added]
NAME = "why-three"
ADDED_STEP = "---\nkind: act\nid: added\ntitle: Added\npoints: 0\nwants: [{that: 'false', say: Never.}]\n---\n"
each_extended_topic = pytest.mark.parametrize("topic", EXTENDED, ids=lambda topic: topic.name)


def progress_in(topic, edition):
    """Return the progress of a learner who has passed the core, except for the added labs."""
    core = [item for item in topic.core_items if item.name not in topic.added]
    labs = [lab_named(name, edition=edition) for kind, name in core if kind == LAB]
    runs = [LabRun(lab=lab.name, edition=edition, steps={s.id: {"passed": 1.0} for s in lab.steps}) for lab in labs]
    return Progress(map(Attempt, runs), [(name, Status.PASSED) for kind, name in core if kind != LAB])


@pytest.mark.django_db
def test_each_new_lab_of_a_core_is_marked_as_added():
    core_labs = {name for topic in topics() for name in topic.labs if name in topic.core}
    assert core_labs - registry.pinned_folders(RELEASED).keys() == {name for topic in topics() for name in topic.added}
    for topic in EXTENDED:
        for name in set(topic.labs).intersection(topic.core):
            assert all(is_at_least(lab_named(name).release, since) for since in topic.added.values()), name


@pytest.mark.django_db
@each_extended_topic
def test_a_completed_topic_stays_completed_and_offers_its_new_labs(topic):
    progress = progress_in(topic, RELEASED)
    assert progress.of_topic(topic).is_complete
    assert all(progress.further_practice(topic).find(name) for name in topic.added)
    assert not any(progress.course.find(name) for name in topic.added)


@pytest.mark.django_db
@each_extended_topic
def test_a_new_learner_needs_the_new_labs(topic):
    core = progress_in(topic, "").of_topic(topic)
    assert not core.is_complete
    assert core.first_open().name in topic.added


@pytest.mark.parametrize("release", ["209844bf"])
def test_a_stored_course_keeps_its_weeks_and_editions_when_its_topics_are_assigned_again(database):
    rows = Assignment.objects.order_by("pk").values_list("lab", "edition", "week__number", "opens", "due")
    stored, assigned = list(rows.all()), [topic for topic in topics() if topic.week <= 4]
    assign_topics(Course.objects.get(), assigned, date(2026, 10, 12))
    assert list(rows.all()) == stored

    new_course = courses.create("Next term", "UTC")
    assign_topics(new_course, [topic_named("releases")], date(2027, 4, 12))
    assert new_course.assignments.filter(lab="apps-pod-termination").exists()


@pytest.mark.django_db
def test_a_regrade_keeps_the_core_of_a_class():
    topic = topic_named("releases")
    course = courses.create("Cloud", "UTC")
    assign_topics(course, [topic], date(2020, 1, 6))
    course.assignments.filter(lab__in=topic.added).delete()
    course.assignments.filter(kind=LAB).update(edition=RELEASED)
    for _ in range(2):
        pinning.update(course.assignments.get(kind=LAB))
    assign_topics(course, [topic], date(2020, 1, 6))
    assert not course.assignments.filter(lab__in=topic.added).exists()


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("is_archived", [False, True])
def test_a_regrade_keeps_the_core_of_a_student(is_archived):
    topic, name = topic_of("apps-jobs"), "apps-jobs"
    work = Assigned(f"lab/{name}")
    Assignment.objects.update(edition=RELEASED)
    work.open()
    LabRun.objects.update(steps={step.id: {"passed": 1.0} for step in lab_named(name).steps})
    if is_archived:
        ArchivedRun.archive(LabRun.objects.get().cluster_id, 1.0)
        LabRun.objects.all().delete()
    work.configure("regrade")
    assert Assignment.objects.get().edition != RELEASED
    progress = progress_of(Visitor(enrollment=Enrollment.objects.get()))
    assert progress.of_topic(topic).find(name).is_passed
    assert not progress.of_topic(topic).find("apps-statefulsets")


@pytest.fixture
def add_step(tmp_path, monkeypatch):
    """Install the lab of 0.5.0, and return a function that inserts a step after its introduction."""
    folder = shutil.copytree(registry.pinned_folders(RELEASED)[NAME], tmp_path / "labs" / f"02-{NAME}")
    monkeypatch.setattr(registry, "CATALOGUE", folder.parent)

    def insert():
        lesson = (folder / "lesson.md").read_text()
        (folder / "lesson.md").write_text(lesson.replace("---\nkind: predict", f"{ADDED_STEP}---\nkind: predict", 1))
        assert lab_named(NAME).steps[1].id == "added"

    return insert


@pytest.mark.django_db(transaction=True)
def test_a_run_keeps_its_place_and_its_submission_keeps_its_grade(client, add_step):
    url = client.post(f"/labs/{NAME}/").url
    client.get(url)
    choice = next(iter(lab_named(NAME).steps[1].question.answer.choices))
    for action in ("on", "answer", "on"):
        client.post(f"{url}do/{action}", {"answer": choice})
    submission = client.get(f"{url}hand-in").content
    before = grade(io.BytesIO(submission))
    add_step()
    assert client.get(url).context["step"].id == "Kill the leader, and write"
    assert grade(io.BytesIO(submission)) == before
    assert [row.passed for row in before.rows[:3]] == [True, True, False]


@pytest.mark.django_db(transaction=True)
def test_a_started_assignment_keeps_its_edition_and_its_points(add_step):
    work = Assigned(f"lab/{NAME}")
    url = work.open()
    work.do("on")
    work.do("answer", next(iter(lab_named(NAME).steps[1].question.answer.choices)))
    work.do("on")
    edition, points = Assignment.objects.get().edition, work.exported()
    add_step()
    work.configure("regrade")
    assert work.browser.get(url).context["step"].id == "Kill the leader, and write"
    assert (Assignment.objects.get().edition, work.exported()) == (edition, points)


@pytest.mark.django_db
def test_a_class_with_the_released_labs_is_not_examined_on_the_added_steps():
    course = courses.create("Cloud", "UTC")
    assign_topics(course, [topic for topic in topics() if topic.week <= 5], date(2020, 1, 6))
    exam = assignments.add(course, "exam", "cka-short", assignments.Schedule())
    tasks = ("no-node-fits", "one-node-takes-the-site-down", "errors-during-each-rollout", "backend-not-found")
    assert [*map(taught_before(exam).covers, tasks)] == [True, True, True, False]

    added = [name for topic in EXTENDED for name in topic.added]
    course.assignments.filter(lab__in=added).delete()
    course.assignments.filter(kind="lab").update(edition=RELEASED)
    assert [*map(taught_before(exam).covers, tasks)] == [True, False, False, False]
