"""A machine that others can reach, and the people on it: Ada and Bob have clusters of their own, Eve is in a class, Vic has
the link of Bob's cluster, Sam has nothing, and Grace teaches."""

from dataclasses import dataclass, replace
from typing import Any

from django.contrib.auth.models import User
from django.test import Client

from core.lib.instance.public import parse_origin
from core.models import Assignment, AssignmentWork, Cluster, Course, Enrollment
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.web.common.access.links import key_of, share
from tests.support.world import World

OUTSIDERS = ("bob", "eve", "vic", "sam")
"""Those who have no business in Ada's cluster."""


@dataclass(frozen=True)
class People:
    """`hers` is Ada's cluster, `his` Bob's; browsers by the names of who sits there."""

    hers: World
    his: World
    classroom: Assignment
    browsers: dict[str, Client]


def gather() -> People:
    """All of them, each at their browser."""
    hers, his = World("hers", workers=1), World("his", workers=1)
    classroom = roster.open_class(lab_named("why-three"))
    browsers = {name: Client() for name in ("ada", *OUTSIDERS, "grace")}
    for name, world in (("ada", hers), ("bob", his)):
        user = User.objects.create_user(name)
        Cluster.objects.filter(pk=world.cluster.pk).update(owner=user)
        browsers[name].force_login(user)
    browsers["grace"].force_login(User.objects.create_superuser("grace"))
    browsers["eve"].post("/join/", {"code": classroom.code, "name": "Eve"})
    assert AssignmentWork.objects.get().cluster is not None
    browsers["vic"].get(address_of(his.cluster))
    return People(hers, his, classroom, browsers)


def student_in(cluster: Cluster, name: str, lab: str = "why-three") -> AssignmentWork:
    """Make `cluster` that of the only student in a new class."""
    course = Course.objects.create(code="ABCDE", opened=0)
    enrollment = Enrollment.objects.create(course=course, name=name, word="amber oak", joined=0)
    return course.assignments.create(lab=lab).students.create(enrollment=enrollment, cluster=cluster, joined=0)


def address_of(cluster: Cluster) -> str:
    """A new link to look on."""
    door = share(cluster).door
    return f"/shared/{door}/?key={key_of(door)}"


def allow_embedding(settings: Any) -> None:
    """Let two sites embed share links."""
    origins = (parse_origin("https://slides.example"), parse_origin("http://localhost:1948"))
    settings.PUBLIC = replace(settings.PUBLIC, embed_origins=origins)
