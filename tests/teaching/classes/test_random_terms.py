"""Plays seeded terms through the views, and compares every page and export with a model of three rules.

1. An assignment keeps its edition until the teacher regrades it.
2. A point counts from the time of its check, whatever the student does later. An exam grades the work at its end.
3. An exam closes the student's other work while it runs.

Whenever all opened work is due, a learning platform must also have the same total.

The model keeps only a log of what the student did. Stubs replace the simulation of a check and of a game day.
"""

import csv
import io
import random
import re
import shutil
from dataclasses import replace
from functools import cache
from statistics import fmean
from typing import NamedTuple

import pytest
from django.urls import reverse

from core.models import Assignment, AssignmentWork, Cluster, Course, Enrollment, Exam
from core.teaching.campus import outbox
from core.teaching.classes import dates
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.classes.grading import gradebook
from core.teaching.classes.student_work import runs, step_checks
from core.teaching.classes.submissions import closing
from core.teaching.drills import jobs
from core.teaching.drills.proofs import START
from core.teaching.drills.verdict import Verdict
from core.teaching.exams import ending
from core.teaching.exercise_format.loading import registry
from core.teaching.game_days import starting
from core.teaching.game_days.budget import Result
from core.teaching.game_days.session import GameDaySession
from core.teaching.runs.activities import assign_cluster
from core.teaching.scripts import checks
from tests.support.soak import cases, in_soak
from tests.support.teaching.campus.course_total import PlatformGradebook
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned, folder
from tests.support.teaching.classroom.exam_tasks import choose, results
from tests.support.teaching.classroom.submissions import one_task, write
from tests.support.teaching.labs.custom_lab import home, write_lab
from tests.support.teaching.labs.drills.runs import NAME as DRILL
from tests.support.teaching.labs.drills.runs import broken_cluster
from tests.support.teaching.labs.drills.tasks import ANSWER, NAME
from tests.support.wall_clock import stop_wall_clock
from tests.support.world import World

__all__ = ["folder", "home", "one_task"]

pytestmark = pytest.mark.django_db(transaction=True)

TICK = 120  # wall seconds between two events
GAME_DAY = "losing-a-node"
POINTS = r"Points: ([\d.]+) of ([\d.]+)"
ESSAY = "---\nkind: write\ntitle: Explain\nask: Why?\npoints: 3\n---\n"
EVENTS = (
    "hand_in",
    "collect",
    "start_over",
    "reset",
    "retry",
    "delete",
    "move_due",
    "extend",
    *["publish", "regrade"] * 2,
)


class Action(NamedTuple):
    time: float
    attempt: int
    what: object


class CheckQueue(dict):
    """Holds the check of each run until `finish`. A regrade does not wait."""

    def __init__(self, monkeypatch):
        monkeypatch.setattr(checks, "submit", lambda key, run, **_: self.setdefault(key, run) if key > 0 else run())
        monkeypatch.setattr(checks, "position", lambda key: 1 if key in self else None)

    def finish(self):
        for key in list(self):
            self[key]()
            del self[key]


class BuiltIn:
    """A copy that takes the place of a built-in exercise."""

    def __init__(self, parent, name, home, monkeypatch):
        original, listed = next(parent.glob(f"*{name}")), registry.list_exercises
        replaced = {original: shutil.copytree(original, home / ".catalog" / original.name)}
        monkeypatch.setattr(
            registry, "list_exercises", lambda *args: [replaced.get(each, each) for each in listed(*args)]
        )
        self.lesson = replaced[original] / "lesson.md"
        self.text = self.lesson.read_text()

    def publish(self, edition, old, new):
        self.lesson.write_text(
            self.text.replace(old, new).replace("\n---\nkind:", f"\n\nEdition {edition}.\n\n---\nkind:")
        )


class Term(Assigned):
    """One student's homework in a week, and a week that the student skips.

    `edition` is the assignment's, and `newest` the catalog's.
    """

    def __init__(self, activity, seed, monkeypatch):
        self.random, self.clock = random.Random(seed), stop_wall_clock()
        self.clock.advance(-self.clock.time % 60)
        self.start, self.due, self.extension = self.clock.time, self.clock.time + 2 * TICK, 0
        self.log, self.attempt, self.edition, self.newest = [], 0, 0, 0
        self.write_edition()
        super().__init__(activity, due=dates.as_field(self.due, "UTC"), attempts=5)
        self.course, self.ada = Course.objects.get(), Enrollment.objects.get()
        self.week = self.course.weeks.create(number=1, due=self.due)
        self.week_page = f"{self.base}students/{self.ada.pk}/weeks/{self.week.pk}/"
        Course.objects.update(is_weighted=True)
        Assignment.objects.update(week=self.week)
        self.platform = PlatformGradebook(monkeypatch)
        self.platform.connect(self.ada)
        self.links = {
            "outbox": self.platform.link(Assignment.objects.get()),
            "week's outbox": self.platform.link(self.week),
        }
        self.skipped = self.course.weeks.create(number=2, due=self.start + 5 * TICK, weight=15)
        self.course.assignments.create(
            kind="cluster", lab="managed", manual_maximum=3, week=self.skipped, due=self.skipped.due
        )
        self.platform.link(self.skipped)
        self.platform.follow_recipe(self.teacher.get(f"{self.base}campus/").text)
        self.begin()

    @property
    def cluster(self):
        return AssignmentWork.objects.get().cluster.name

    def play(self, *events):
        for count, event in enumerate(events, 1):
            self.clock.advance(TICK)
            getattr(self, event)()
            self.compare(events[:count])

    def note(self, what):
        self.log.append(Action(self.clock.time, self.attempt, what))

    def points_at(self, time):
        done = [each for each in self.log if each.time <= time]
        return max((self.worth({one.what for one in done if one.attempt == each.attempt}) for each in done), default=0)

    def compare(self, events):
        points, due = self.points_at(self.clock.time), max(self.due, self.extension)
        row, found = self.row(), self.readers()
        found["CSV"] = row["A: points"], row["A: maximum"]
        assert f"Edition {self.edition}." in self.ticket(), f"rule 1: {events}"
        for reader, (shown, maximum) in found.items():
            assert float(maximum) == self.maximum, f"rule 1: {reader} after {events}"
            assert number(shown) == points, f"rule 2: {reader} after {events}"
        assert number(row["A: points by the due date"]) == self.points_at(due), f"rule 2: {events}"
        assert number(self.row("&by=week")["Week 1 (%)"]) == round(100 * points / self.maximum, 2), events
        if self.clock.time > max(due, self.skipped.due):
            total = pytest.approx(25 * points / self.maximum, abs=0.006)
            assert (float(row["Total (%)"]), self.platform.total("Ada")) == (total, total), f"one total: {events}"
        if points:
            last = min(each.time for each in self.log if self.points_at(each.time) == points)
            assert number(row["A: minutes late"]) == max(0, last - due) // 60, f"rule 2: {events}"
            assert {link.scores.get().handed_in for link in self.links.values()} == {last}, f"rule 2: {events}"

    def row(self, query=""):
        return next(csv.DictReader(io.StringIO(self.teacher.get(f"{self.base}gradebook.csv?format=plain{query}").text)))

    def readers(self):
        """Return the points and the maximum that each reader shows."""
        outbox.deliver_due()
        empty, query = (0, self.maximum), f"?week={self.week.pk}"
        (data,) = self.browser.get("/me/?as=json").json()["assignments"]
        own = re.search(POINTS, self.browser.get(f"/me/labs/{query}").text)
        cell = re.search(r'/runs/\d+/">(.*?)</a>', self.teacher.get(f"{self.base}gradebook/{query}").text)
        sent = {name: link.scores.values_list("points", "maximum").first() for name, link in self.links.items()}
        return {
            "personal data": (data["points"], data["maximum"]),
            "student's page": own.groups() if own else empty,
            "week's grade page": re.search(POINTS, self.teacher.get(self.week_page).text).groups(),
            "gradebook": (cell[1], self.maximum),
            "grade page": re.search(r"<strong>(\S+) / (\S+)</strong>", self.teacher.get(self.page).text).groups(),
            **{name: score or empty for name, score in sent.items()},
        }

    def ticket(self):
        return self.browser.get(f"{self.url}step").text

    def begin(self, **form):
        self.attempt += 1
        self.url = self.open(**form)

    def hand_in(self):
        self.browser.post(f"/me/assignments/{self.number}/hand-in")

    def collect(self):
        self.configure("collect")

    def start_over(self):
        self.do("over")

    def reset(self):
        assert self.browser.post(reverse("do-reset", args=[self.cluster])).status_code < 400

    def retry(self):
        self.finish_check()
        self.begin(after=AssignmentWork.objects.get().attempt)

    def delete(self):
        self.finish_check()
        self.teacher.post(reverse("delete", args=[self.cluster]))
        assert AssignmentWork.objects.get().cluster is None
        self.begin()

    def finish_check(self):
        """A lab has no queue."""

    def some_time(self, earliest):
        return self.random.randrange(int(earliest), int(max(earliest, self.clock.time)) + 2 * TICK, TICK)

    def move_due(self):
        self.due = self.some_time(self.start)
        form = {"action": "save", "due": dates.as_field(self.due, "UTC")}
        assert self.teacher.post(f"{self.base}weeks/{self.week.pk}/", form).status_code == 302

    def extend(self):
        self.extension = self.some_time(self.due + TICK)
        form = {"action": "extend", "due": dates.as_field(self.extension, "UTC")}
        assert self.teacher.post(self.week_page, form).status_code == 302

    def publish(self):
        self.newest += 1
        self.write_edition()

    def regrade(self):
        self.edition = self.newest
        self.configure("regrade")
        closing.freeze_due()

    def end_class(self):
        self.teacher.post(f"{self.base}do/close")
        closing.freeze_due()


class LabTerm(Term):
    """A teacher's lab. Each edition has other points, and accepts another answer."""

    WORK = ("answer", "answer", "answer", "stop_scheduler", "stop_scheduler", "essay", "essay", "award")
    KEYS = ("etcd", "raft")

    def __init__(self, seed, home, monkeypatch):
        self.home = home
        super().__init__("lab/mine", seed, monkeypatch)

    def write_edition(self):
        question = QUESTION.replace("etcd", self.KEYS[self.newest % 2])
        steps = question, GOAL.replace("points: 2", f"points: {2 + self.newest}"), ESSAY
        write_lab(self.home, "".join(f"{step}Edition {self.newest}.\n" for step in steps))

    @property
    def maximum(self):
        return 10 + self.edition

    def worth(self, done):
        values = {self.KEYS[self.edition % 2]: 5, "stopped": 2 + self.edition, "graded essay": 3}
        return sum(values.get(each, 0) for each in done)

    def begin(self, **form):
        super().begin(**form)
        self.do("on")
        self.do("on")

    def answer(self):
        self.do("to", 0)
        self.do("answer", word := self.random.choice(self.KEYS))
        self.note(word)

    def stop_scheduler(self):
        """The page is closed meanwhile."""
        self.do("to", 1)
        fault = {"verb": "kill", "target": "scheduler"}
        self.browser.post(f"/api/clusters/{self.cluster}/faults", fault, "application/json")
        step_checks.check_active()
        self.note("stopped")

    def essay(self):
        self.do("to", 2)
        self.do("answer", f"Because of {len(self.log)}")
        self.note("essay")

    def award(self):
        url = f"{self.base}written-answers/"
        sheet = self.teacher.get(url).context["sheets"][-1]
        for row in sheet.rows:
            self.teacher.post(url, {"sheet": sheet.key, f"points-{row.key}": 3, f"shown-{row.key}": row.answer.digest})
        self.log = [each._replace(what="graded essay") if each.what == "essay" else each for each in self.log]


class QueuedTerm(Term):
    """Homework whose check waits until a later event."""

    def __init__(self, activity, seed, monkeypatch):
        self.queue, self.requested = CheckQueue(monkeypatch), None
        super().__init__(activity, seed, monkeypatch)

    def restart(self):
        """The server stops while a check waits."""
        if not self.requested:
            self.request_check()
        self.queue.clear()

    def finish_check(self):
        if self.requested:
            self.queue.finish()
            step_checks.check_active()
            self.log.append(self.requested)
            self.requested = None


class TaskTerm(QueuedTerm):
    """A built-in task. Each edition has other points for the second goal."""

    WORK = (*["request_check"] * 5, *["finish_check"] * 3, "restart")

    def __init__(self, seed, home, monkeypatch):
        self.exercise = BuiltIn(registry.DRILLS, NAME, home, monkeypatch)
        monkeypatch.setattr(jobs, "judge", self.judge)
        super().__init__(f"drill/{NAME}", seed, monkeypatch)

    @staticmethod
    def judge(state, expectations, *_):
        met, criteria = str(expectations.files).count("goal!"), expectations.criteria
        earned = sum(goal.points for goal in criteria.wants[:met])
        return Verdict("now" if met < 3 else "", (), tuple(index < met for index in range(3)), earned, criteria.maximum)

    def write_edition(self):
        self.exercise.publish(self.newest, "points: 2", f"points: {2 + self.newest}")

    @property
    def maximum(self):
        return 4 + self.edition

    def worth(self, done):
        return sum((1, 2 + self.edition, 1)[: max(done)])

    def readers(self):
        console = self.teacher.get(self.base, headers={"HX-Request": "true"}).text
        count = re.search(r'"number">(\d+) of (\d+)<', console)
        assert int(count[1]) == 1 + ((self.attempt, 3) in {each[1:] for each in self.log}), "the console's passed steps"
        return super().readers()

    def request_check(self):
        self.finish_check()
        self.requested = Action(self.clock.time, self.attempt, self.random.choice((0, 1, 1, 2, 2, 3)))
        write(ANSWER, "goal!" * self.requested.what)
        self.do("check")
        write(ANSWER, "")


class DrillTerm(QueuedTerm):
    """A built-in drill. Each edition has other points for the diagnosis. A fast clock stands for the repair."""

    WORK = (*["diagnose"] * 4, *["request_check"] * 2, "finish_check", "restart")

    def __init__(self, seed, home, monkeypatch):
        self.exercise = BuiltIn(registry.DRILLS, DRILL, home, monkeypatch)
        monkeypatch.setattr(jobs, "set_up", self.set_up)
        monkeypatch.setattr(jobs, "judge", self.judge)
        super().__init__(f"drill/{DRILL}", seed, monkeypatch)

    def set_up(self, drill):
        self.drill, broken = drill, broken_cluster()
        state = replace(broken.state, cluster=broken.state.cluster.with_values(seed=drill.card.seed))
        return broken._replace(state=state, suspects=[drill.cause.objects[0], "node/other"])

    @staticmethod
    def judge(state, *_):
        (cluster,) = state.cluster
        return Verdict("" if cluster["speed"] == 2 else "now")

    def write_edition(self):
        self.exercise.publish(self.newest, "kind: cause", f"kind: cause\npoints: {2 + self.newest}")

    @property
    def maximum(self):
        return 3 + self.edition

    def worth(self, done):
        return (2 + self.edition) * ("right" in done) + ("repaired" in done)

    def diagnose(self):
        """Only the first diagnosis of an attempt counts."""
        cause, what = self.drill.cause, self.random.choice(("right", "right", "wrong"))
        suspect = cause.objects[0] if what == "right" else "node/other"
        self.do("answer", suspect, cause.choices(self.drill.card.seed).index(cause.cause))
        if not {"right", "wrong"} & {each.what for each in self.log if each.attempt == self.attempt}:
            self.note(what)

    def request_check(self):
        self.finish_check()
        self.requested = Action(self.clock.time, self.attempt, self.random.choice(("repaired", "broken")))
        Cluster.objects.update(speed=2 if self.requested.what == "repaired" else 1)
        self.do("check")
        Cluster.objects.update(speed=1)


class GameDayTerm(QueuedTerm):
    """A built-in game day. Each edition has other points for the experiment."""

    WORK = (*["request_check"] * 3, *["finish_check"] * 2, "restart")

    def __init__(self, seed, home, monkeypatch):
        self.exercise = BuiltIn(registry.GAME_DAYS, GAME_DAY, home, monkeypatch)
        state = game_day_cluster()
        monkeypatch.setattr(starting, "first_state", lambda *_: state)
        monkeypatch.setattr(GameDaySession, "_measure", lambda *_: Result([10 if self.requested.what else 70], 40, 80))
        super().__init__(f"game-day/{GAME_DAY}", seed, monkeypatch)

    def write_edition(self):
        self.exercise.publish(self.newest, "kind: experiment", f"kind: experiment\npoints: {self.newest + 2}")

    @property
    def maximum(self):
        return 2 + self.edition

    def worth(self, done):
        return self.maximum * any(done)

    def begin(self, **form):
        super().begin(**form)
        self.do("on")

    def request_check(self):
        self.finish_check()
        self.requested = Action(self.clock.time, self.attempt, self.random.choice((True, False)))
        for action in ("start-experiment", "skip-experiment", "rewind"):
            self.do(action)
        assert self.queue


@cache
def game_day_cluster():
    lab = registry.lab_named(GAME_DAY)
    return starting.first_state(lab, lab.experiment, 1, START)


class ExamTerm(Assigned):
    """An exam with the task of `TaskTerm`, and homework in the cluster `test`."""

    EVENTS = (*["answer"] * 4, *["publish", "regrade", "reopen", "switch_rule"] * 2, "end", "collect", "time_out")

    def __init__(self, seed, home, monkeypatch):
        self.random, self.clock = random.Random(seed), stop_wall_clock()
        self.exercise, self.queue = BuiltIn(registry.DRILLS, NAME, home, monkeypatch), CheckQueue(monkeypatch)
        self.edition, self.newest, self.goals_met, self.points = 0, -1, 0, 0
        self.is_running, self.is_open_book = True, False
        monkeypatch.setattr(jobs, "judge", TaskTerm.judge)
        self.publish()
        super().__init__("exam/cka")
        choose(self, NAME, minutes="10")
        homework = assignments.add(Course.objects.get(), "cluster", "managed", assignments.Schedule())
        assign_cluster(runs.work_in(homework, Enrollment.objects.get()), World(workers=0).cluster)
        self.url = self.open()
        self.task_url = self.browser.post(f"{self.url}tasks/1").url

    def play(self, *events):
        for count, event in enumerate(events, 1):
            self.clock.advance(15)
            getattr(self, event)()
            self.queue.clear()  # the server restarts
            ending.check_deadlines()
            self.queue.finish()
            self.compare(events[:count])

    def compare(self, events):
        is_closed = self.is_running and not self.is_open_book
        assert self.browser.get("/api/clusters/test").status_code == (403 if is_closed else 200), f"rule 3: {events}"
        assert f"Edition {self.edition}." in self.browser.get(f"{self.task_url}step").text, f"rule 1: {events}"
        if not self.is_running:  # a reopened exam keeps its points
            self.points = round(2 * sum((1, 2 + self.edition, 1)[: self.goals_met]) / (4 + self.edition), 2)
            assert number(results(self)[0][2]) == self.points, f"rule 2: {events}"
            assert f"{self.points:g} of 2 points" in self.browser.get(self.url).text, f"rule 2: {events}"
        assert number(self.exported()[0]) == self.points, f"rule 2: {events}"

    def answer(self):
        """Work after the end counts neither in a regrade nor after a reopening."""
        goals_met = self.random.randint(1, 3)
        write(ANSWER, "goal!" * goals_met)
        if self.is_running:
            self.goals_met = goals_met

    def publish(self):
        self.newest += 1
        self.exercise.publish(self.newest, "points: 2", f"points: {2 + self.newest}")

    def regrade(self):
        self.configure("regrade")
        self.edition = self.newest

    def switch_rule(self):
        self.is_open_book = not self.is_open_book
        self.configure("open-book", is_open_book="on" * self.is_open_book)

    def reopen(self):
        self.change("reopen", minutes="10", note="power cut")
        self.is_running = True

    def end(self):
        self.browser.post(f"{self.url}end")
        self.is_running = False

    def collect(self):
        self.configure("collect")
        self.is_running = False

    def time_out(self):
        Exam.objects.update(heartbeat=None)  # otherwise, the jump counts as an outage
        self.clock.advance(3600)
        self.is_running = False


class CourseTerm(Assigned):
    """Two students in three weeks of two exercises, and an exam. `shares` has the share of the points in each."""

    EVENTS = (*["work"] * 9, *["extend", "excuse"] * 3, *["wait"] * 3, "weigh")
    EXERCISES = (("lab", "basics-pods"), ("drill", NAME))

    def __init__(self, seed, monkeypatch):
        self.random, self.clock = random.Random(seed), stop_wall_clock()
        self.clock.advance(-self.clock.time % 60)
        start = self.clock.time
        super().__init__(
            "exam/cka-short",
            opens=dates.as_field(start + 14 * TICK, "UTC"),
            due=dates.as_field(start + 15 * TICK, "UTC"),
        )
        course, exam = Course.objects.get(), Assignment.objects.get()
        self.people = [Enrollment.objects.get(), course.enrollments.create(name="Bo")]
        self.units, self.weights = {exam: {exam: 1}}, {exam: 0}
        for index in range(3):
            schedule = assignments.Schedule(opens=start + 5 * index * TICK, due=start + (5 * index + 2) * TICK)
            week = course.weeks.create(number=index + 1, **assignments.dates_of(schedule))
            week.assignments.set(assignments.add(course, *each, schedule) for each in self.EXERCISES)
            self.units[week] = {each: registry.lab_named(each.lab).minutes for each in week.assignments.order_by("pk")}
            self.weights[week] = 5
        self.shares, self.extensions, self.excused, self.compared = {}, {}, set(), 0
        self.platform = PlatformGradebook(monkeypatch)
        for person in self.people:
            self.platform.connect(person)
        for unit in self.units:
            self.platform.link(unit)
        self.platform.follow_recipe(self.teacher.get(f"{self.base}campus/").text)
        self.weigh(None, exam)

    def play(self, *events):
        for event in events:
            self.clock.advance(TICK)
            opened = [unit for unit in self.units if unit.opens <= self.clock.time]
            getattr(self, event)(self.random.choice(self.people), self.random.choice(opened))
            outbox.deliver_due()
            short, detailed = self.totals("&by=week"), self.totals("")
            assert short == detailed
            for person in self.people:
                assert short[person.name] == pytest.approx(self.total(person), abs=0.006)
                if all(self.is_due(person, unit) for unit in opened):
                    assert self.platform.total(person.name) == pytest.approx(short[person.name], abs=0.006)
                    self.compared += 1
            pages = {
                r"Total: ([\d.]+)%": self.browser.get("/me/labs/"),
                r"(?s)>Ada<(?:(?!</td>).)*<strong>([\d.]+)%": self.teacher.get(f"{self.base}gradebook/"),
            }
            for pattern, page in pages.items():
                shown = re.search(pattern, page.text)
                assert (shown and float(shown[1])) == pytest.approx(short["Ada"], abs=0.06)

    def totals(self, query):
        rows = csv.DictReader(io.StringIO(self.teacher.get(f"{self.base}gradebook.csv?format=plain{query}").text))
        return {row["Name"]: float(row["Total (%)"]) if row["Total (%)"] else None for row in rows}

    def is_due(self, person, unit):
        return self.clock.time > self.extensions.get((person, unit), unit.due)

    def total(self, person):
        percents, weights = [], []
        for unit, minutes in self.units.items():
            is_finished = all((person, each) in self.shares for each in minutes)
            if (person, unit) not in self.excused and (is_finished or self.is_due(person, unit)):
                share = fmean([self.shares.get((person, each), 0) for each in minutes], minutes.values())
                percents.append(100 * share)
                weights.append(self.weights[unit])
        return fmean(percents, weights) if weights else None

    def work(self, person, unit):
        assignment, now = self.random.choice(list(self.units[unit])), self.clock.time
        share = self.shares[person, assignment] = self.random.choice((0.25, 0.5, 1))
        work = runs.work_in(assignment, person)
        work.joined, work.scored, work.maximum = now, now, assignments.choice_of(assignment).maximum
        work.points = share * work.maximum
        work.submissions = [{"time": now, "points": work.points, "seconds": 60}]
        work.save()

    def grant(self, person, unit, **form):
        path = "grades" if isinstance(unit, Assignment) else "weeks"
        assert self.teacher.post(f"{self.base}students/{person.pk}/{path}/{unit.pk}/", form).status_code == 302

    def extend(self, person, unit):
        due = self.extensions[person, unit] = max(self.clock.time, unit.due) + TICK
        self.grant(person, unit, action="extend", due=dates.as_field(due, "UTC"))

    def excuse(self, person, unit):
        self.excused ^= {(person, unit)}
        self.grant(person, unit, action="excuse" if (person, unit) in self.excused else "include")

    def weigh(self, person, unit):
        self.weights[unit] = self.random.randint(1, 30)
        self.teacher.post(
            f"{self.base}assignments/weights", {f"weight-{unit._meta.model_name}-{unit.pk}": self.weights[unit]}
        )
        self.platform.follow_page(self.teacher, f"{self.base}campus/")

    def wait(self, person, unit):
        """Only time passes."""


def number(shown):
    return 0 if shown in (None, "", "–") else float(shown)


@pytest.mark.parametrize(
    ("kind", "seed"),
    [
        (LabTerm, 0),
        in_soak(LabTerm, 1),
        (TaskTerm, 0),
        in_soak(TaskTerm, 1),
        (DrillTerm, 2),
        in_soak(DrillTerm, 3),
        (GameDayTerm, 1),
    ],
)
def test_every_reader_follows_both_rules(kind, seed, home, monkeypatch):
    term, events = kind(seed, home, monkeypatch), [*EVENTS, *kind.WORK]
    term.random.shuffle(events)
    term.play(*events, "end_class", "finish_check", "move_due")


@pytest.mark.parametrize("seed", cases(1, 2))
def test_an_exam_follows_all_three_rules(seed, home, monkeypatch):
    term = ExamTerm(seed, home, monkeypatch)
    term.play("answer", *term.random.sample(term.EVENTS, len(term.EVENTS)), "end")


@pytest.mark.parametrize("seed", cases(1, 2))
def test_a_student_has_one_total_here_and_on_the_platform(seed, monkeypatch):
    term = CourseTerm(seed, monkeypatch)
    term.play(*term.random.sample(term.EVENTS, len(term.EVENTS)), "wait", "wait")
    assert term.compared > 10


def test_another_attempt_waits_for_a_measurement_that_a_restart_has_lost(home, monkeypatch):
    term = GameDayTerm(0, home, monkeypatch)
    term.restart()
    assert "wait for its result" in term.open(after=1)


def test_late_work_does_not_change_what_a_regrade_or_an_award_gives_on_time(home, monkeypatch):
    term = LabTerm(0, home, monkeypatch)
    term.play("essay", "answer", "essay", "stop_scheduler", "hand_in", "award", "publish", "regrade")
    assert term.points_at(term.due) == 8
    assert "edited after the due date" in term.teacher.get(f"{term.base}written-answers/").text


def test_a_check_after_a_regrade_earns_the_new_points_from_the_time_of_its_request(home, monkeypatch):
    term = TaskTerm(1, home, monkeypatch)
    term.publish()
    term.play("regrade", "request_check", "hand_in", "finish_check")
    assert term.points_at(term.due) == 1


@pytest.mark.parametrize("goals_met", [(2,), (1, 2)])
def test_a_queued_check_follows_a_regrade(home, monkeypatch, goals_met):
    term = TaskTerm(0, home, monkeypatch)
    goals = iter(goals_met)
    monkeypatch.setattr(term.random, "choice", lambda _: next(goals))
    term.play(*["request_check"] * len(goals_met), "publish")
    term.edition = term.newest
    monkeypatch.setattr(closing, "wake", lambda: None)
    term.configure("regrade")
    term.play("finish_check", "end_class")
    assert term.points_at(term.due) == 4


def test_the_model_catches_an_assignment_that_follows_the_catalog(home, monkeypatch):
    monkeypatch.setattr(pinning, "_pin", lambda sources: "")
    with pytest.raises(AssertionError, match="rule 1"):
        TaskTerm(0, home, monkeypatch).play("publish")


@pytest.mark.soak
def test_the_model_catches_points_that_count_from_the_hand_in(home, monkeypatch):
    term = LabTerm(0, home, monkeypatch)
    monkeypatch.setattr(
        gradebook, "counted", lambda work, *_: work._replace(point_history=()) if work.submissions else work
    )
    term.play("stop_scheduler", "reset")
    with pytest.raises(AssertionError, match="rule 2"):
        term.play("hand_in")


def test_a_late_hand_in_takes_no_points_away(folder):
    clock = stop_wall_clock()
    work = Assigned(due=dates.as_field(clock.time + TICK, "UTC"))
    work.open()
    work.do("answer", "etcd")
    clock.advance(2 * TICK)
    work.browser.post(f"/me/assignments/{work.number}/hand-in")
    (row,) = csv.DictReader(io.StringIO(work.teacher.get(f"{work.base}gradebook.csv?format=plain").text))
    assert (row["A: points"], row["A: points by the due date"]) == ("5", "5")
