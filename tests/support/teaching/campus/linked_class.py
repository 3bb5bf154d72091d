"""A class with one lab, whose grades go to a learning platform."""

import csv
import io

from core.models import Assignment, Enrollment
from core.teaching.campus import outbox
from core.teaching.classes.assigned_exams import exam_settings
from core.teaching.classes.assigning import assignments
from core.teaching.classes.grading.grade_history import Reason
from tests.support.teaching.campus.course_total import PlatformGradebook
from tests.support.teaching.classroom.assignments import Assigned


class Linked(Assigned):
    def __init__(self, clock, monkeypatch):
        super().__init__("lab/basics-pods")
        self.clock, self.ada, self.lab = clock, Enrollment.objects.get(), Assignment.objects.get()
        self.platform = PlatformGradebook(monkeypatch)
        self.platform.connect(self.ada)
        self.platform.link(self.lab)
        self.platform.follow_recipe(self.teacher.get(f"{self.base}campus/").text)

    def sent_after(self, seconds):
        self.clock.advance(seconds)
        outbox.deliver_due()
        return self.platform.total("Ada")

    def row(self, query=""):
        return next(csv.DictReader(io.StringIO(self.teacher.get(f"{self.base}gradebook.csv?format=plain{query}").text)))

    def add_exam(self, **dates):
        exam = assignments.add(self.lab.course, "exam", "cka-short", assignments.Schedule(**dates))
        exam_settings.count_toward_total(exam, Reason("grace"))
        return exam
