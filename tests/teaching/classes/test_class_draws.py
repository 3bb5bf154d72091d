"""An exam is drawn once for the class, from the weeks already taught."""

from datetime import UTC, datetime, timedelta

import pytest

from core.models import Assignment, Exam
from core.teaching.classes.assigning import assignments
from core.teaching.exams import class_draws, ending, plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.running import start_exam
from core.teaching.topics.topics import subjects_of, topic_of
from tests.support.teaching.classroom.assignments import Assigned, in_hours
from tests.support.teaching.classroom.exam_tasks import choose
from tests.support.teaching.classroom.topics import assign

pytestmark = pytest.mark.django_db(transaction=True)


class Midterm(Assigned):
    """The exam is assigned and drawn before the weeks are."""

    def __init__(self, week):
        super().__init__("exam/cka-short", opens=in_hours(-1), due=in_hours(1))
        self.url = f"{self.base}assignments/{self.number}/tasks/"
        assert len(self.shown()) == 6
        self.listing = assign(self, "all", datetime.now(UTC).date() - timedelta(days=7 * week - 4)).text

    def shown(self):
        return self.teacher.get(self.url).context["checked"]

    def sit(self, number=None, **fields):
        exam = Assignment.objects.get(pk=number or self.number)
        work = exam.students.create(enrollment=exam.course.enrollments.create(name="Bo"), **fields)
        tasks = start_exam(FORMATS[exam.lab], work.pk, student=work).tasks.order_by("number")
        assert sum(task.maximum for task in tasks) == 100
        return [task.drill for task in tasks]


@pytest.fixture(autouse=True)
def no_timer(monkeypatch):
    monkeypatch.setattr(ending, "wake", lambda: None)


def test_the_class_shares_a_draw_and_a_retake_or_later_sitting_gets_another(wall_clock):
    exam = Midterm(week=4)
    shown = exam.shown()
    assert not Assignment.objects.filter(lab__in=shown).exists()
    assert "6 tasks in 70 minutes" in choose(exam, *shown, minutes=70)
    assert exam.sit() == exam.sit(extension=wall_clock.time + 9000) == shown
    assert len({each.tasks.get(number=1).seed for each in Exam.objects.all()}) == 2
    second = assignments.add(Assignment.objects.first().course, "exam", "cka-short", assignments.Schedule())
    others = [exam.sit(attempt=2), exam.sit(second.pk)]
    wall_clock.advance(7200)
    Assignment.objects.exclude(kind="exam").update(opens=None, due=None)
    others.append(exam.sit())
    assert exam.shown() == shown
    assert all(len(set(tasks) - set(shown)) == 6 for tasks in others)
    assert max(topic_of(name).week for tasks in (shown, *others) for name in tasks) <= 3


def needed_labs(names):
    return {step.lab for name in names for subject in subjects_of(name) for step in subject.steps}


@pytest.mark.soak
def test_a_draw_needs_the_labs_that_teach_its_tasks():
    exam = Midterm(week=13)
    kept = ["basics-pods", "basics-namespaces", "basics-volumes"]
    Assignment.objects.filter(kind="lab").exclude(lab__in=kept).delete()
    assert needed_labs(exam.shown()) <= set(kept)
    assert len(exam.shown()) >= 2
    Assignment.objects.filter(lab="basics-namespaces").update(opens=4e9, due=5e9)
    assert needed_labs(exam.shown()) <= {"basics-pods", "basics-volumes"}
    assert needed_labs(exam.sit(attempt=2)) <= {"basics-pods", "basics-volumes"}


@pytest.mark.soak
def test_a_class_without_built_in_labs_draws_from_the_topics_of_its_homework():
    exam = Midterm(week=3)
    Assignment.objects.filter(kind="lab").delete()
    assert len(exam.shown()) == 6
    assert max(topic_of(name).week for name in exam.shown()) <= 2


def test_a_task_that_becomes_homework_leaves_the_draw():
    exam = Midterm(week=13)
    assert "a retake can repeat" not in exam.teacher.get(exam.url).text
    name = exam.shown()[0]
    exam.teacher.post(f"{exam.base}assignments/", {"activity": f"drill/{name}"})
    assert not Assignment.objects.filter(lab__in=exam.shown()).exists()


@pytest.mark.soak
def test_a_short_draw_says_so_and_the_teacher_can_choose_another_kind():
    exam = Midterm(week=2)
    assert exam.shown() == exam.shown() == exam.shown()
    assert {topic_of(name).week for name in exam.shown()} == {1}
    assert all("the draw has 3 of 6" in page for page in (exam.listing, exam.teacher.get(exam.url).text))
    exam.configure(opens=in_hours(-2000))
    assert "the draw has 0 of 6" in exam.teacher.get(exam.url).text
    assert "tell your instructor" in exam.open()
    assert "No week opens before this exam" in choose(exam)
    assert exam.teacher.post(exam.url, {"draw": "other"}).status_code == 400
    assert "Too few" not in exam.teacher.post(exam.url, {"draw": "all"}, follow=True).text
    assert len(exam.shown()) == 6
    exam.teacher.post(exam.url, {"draw": "student"})
    assert exam.sit() != exam.sit()
    assert exam.shown() == []


def test_a_retake_has_as_many_tasks_as_a_draw_whose_time_limit_has_changed():
    exam = Midterm(week=13)
    for drawn_for, limit in ((60, 20), (20, 60)):
        choose(exam, minutes=drawn_for)
        shown = exam.shown()
        choose(exam, *shown, minutes=limit)
        assert len(exam.sit(attempt=2)) == len(shown)
        Exam.objects.all().delete()


def test_an_earlier_exam_reveals_no_task_of_the_final():
    exam = Midterm(week=13)
    final = assignments.add(Assignment.objects.first().course, "exam", "cka-short", assignments.Schedule())
    class_draws.refresh(final)
    exam.teacher.post(exam.url, {"draw": "student"})
    revealed = exam.sit()
    final.drawn_tasks = [[name, "", 0, False] for name in revealed]
    final.save()
    same_seed = plans.plan_of(FORMATS[final.lab], Exam.objects.get().seed, Assignment.objects.get(pk=exam.number))
    assert {task.drill for task in same_seed.tasks}.isdisjoint(revealed)


def test_a_task_leaves_the_final_when_the_midterm_had_to_use_it():
    exam = Midterm(week=2)
    course = Assignment.objects.first().course
    final = assignments.add(course, "exam", "cka-short", assignments.Schedule(opens=course.weeks.latest("due").due))
    class_draws.refresh(final)
    revealed = exam.sit()
    final.drawn_tasks[0][0] = next(name for name in revealed if not course.assignments.filter(lab=name))
    final.save()
    assert set(exam.sit(final.pk)).isdisjoint(revealed)


def test_an_early_draw_shares_its_points_by_minutes_and_warns_of_a_retake():
    exam = Midterm(week=2)
    page = exam.teacher.get(exam.url)
    for lab, points in page.context["chosen"]:
        assert points == pytest.approx(100 * lab.minutes / page.context["estimate"], abs=1)
    assert "a retake can repeat 3 of these" in page.text
    assert "Open the exam later, draw from all topics" in page.text
    exam.sit()
    assert "Open the exam later" not in exam.teacher.get(exam.url).text
