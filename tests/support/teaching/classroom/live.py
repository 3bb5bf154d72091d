"""A class in a live drill, with the browsers of its instructor and its students."""

from django.contrib.auth.models import User
from django.test import Client

from core.models import Cluster, Enrollment
from core.teaching.classes.class_settings import courses
from core.teaching.classes.live_drills import lifecycle, teams

OUTAGE = "every-page-is-not-found"


class LiveRoom:
    """The students are called "Student 1" and so on, and fill the teams in that order."""

    def __init__(self, exercise=OUTAGE, *, students=3, team_size=2, seed=1, is_started=True, kind="drill"):
        user = User.objects.create_user("teacher", is_staff=True)
        self.course = courses.create("Cloud", "UTC", user)
        self.base = f"/class/{self.course.code}/"
        self.teacher = Client()
        self.teacher.force_login(user)
        self.live = lifecycle.prepare(self.course, exercise, team_size, seed, kind)
        self.students = {}
        for number in range(1, students + 1):
            self.join(number)
        if is_started:
            lifecycle.start(self.live)

    def join(self, number):
        """Add a student to the class and to a team, and return the student's browser."""
        self.students[number] = Client()
        self.students[number].post("/join/", {"code": self.course.code, "name": f"Student {number}"})
        teams.join(self.live, self.enrollment(number))
        return self.students[number]

    def enrollment(self, number):
        return Enrollment.objects.get(course=self.course, name=f"Student {number}")

    def cluster(self, team):
        """Return the cluster of a team. Team 0 is Doing nothing."""
        return Cluster.objects.get(team__live_drill=self.live, team__number=team)
