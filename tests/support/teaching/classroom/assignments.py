"""An assignment with an instructor and a student, and a small lab to assign."""

import csv
import io
import time

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from core.models import Assignment, AssignmentWork
from core.teaching.classes import dates
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from tests.support.teaching.classroom.shared_results import use_data_folder
from tests.support.teaching.labs.custom_lab import write_lab

QUESTION = "---\nkind: write\ntitle: Name it\nask: Which?\naccept: [etcd]\npoints: 5\n---\n"
GOAL = """---
kind: act
title: Kill
points: 2
wants: [{that: "parts.scheduler == 'stopped'", say: It is down.}]
---
"""


def in_hours(hours):
    return dates.as_field(time.time() + 3600 * hours, "UTC")


class Assigned:
    """A class with one assignment, and the browsers of its instructor and of the student Ada."""

    def __init__(self, activity="lab/mine", **policy):
        user = User.objects.create_superuser("grace")
        course = courses.create("Cloud", "UTC", user)
        self.teacher, self.browser, self.base = Client(), Client(), f"/class/{course.code}/"
        self.teacher.force_login(user)
        ada = roster.admit(course, "Ada")
        self.browser.post("/join/", {"code": course.code, "name": ada.name, "word": ada.word})
        assert self.teacher.post(f"{self.base}assignments/", {"activity": activity, "title": "A", **policy}).url
        self.number = Assignment.objects.get().pk
        self.page = f"{self.base}students/{ada.pk}/grades/{self.number}/"

    def open(self, **form):
        response = self.browser.post(f"/me/assignments/{self.number}/open", form)
        return self.browser.get(response.url).text if response.url == "/me/labs/" else response.url

    def do(self, action, *answer):
        url = reverse("do-lab", args=[AssignmentWork.objects.get().cluster.name, action])
        return self.browser.post(url, {"answer": answer}, headers={"HX-Request": "true"}).text

    def configure(self, action="save", **form):
        url = f"{self.base}assignments/{self.number}/"
        return self.teacher.post(url, {"action": action, "title": "A", **form}, follow=True).text

    def change(self, action, **form):
        return self.teacher.post(self.page, {"action": action, **form}, follow=True).text

    def exported(self):
        (row,) = csv.DictReader(io.StringIO(self.teacher.get(f"{self.base}gradebook.csv?format=plain").text))
        return row["A: points"], row["Total maximum"], row["A: status"]


@pytest.fixture(autouse=True)
def folder(home, settings, tmp_path_factory):
    use_data_folder(settings, tmp_path_factory.mktemp("data"))
    return write_lab(home, QUESTION + GOAL)
