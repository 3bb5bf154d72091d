"""Who somebody is in which cluster, and whose it becomes when they make one."""

from typing import Any

import pytest
from django.contrib.auth.models import AnonymousUser, User
from django.test import Client

from core.models import Cluster, ViewLink
from core.web.common.access.rights import MAY, Permission, Role
from core.web.common.access.visitor import Visitor
from core.web.common.guards.middleware import visitor_with
from tests.support.teaching.classroom.people import student_in

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


@pytest.fixture
def people() -> dict[str, Visitor]:
    """Clusters: hers is Ada's, his Bob's, eves a student's, old nobody's."""
    ada, bob = (User.objects.create_user(name) for name in ("ada", "bob"))
    clusters = {
        name: Cluster.objects.create(name=name, owner=owner, clock_base=0, clock_anchor=0)
        for name, owner in (("hers", ada), ("his", bob), ("eves", None), ("old", None))
    }
    eve = student_in(clusters["eves"], "Eve")
    return {
        "ada": Visitor(ada),
        "teacher": Visitor(User.objects.create_user("grace", is_staff=True)),
        "student": Visitor(work=eve, enrollment=eve.enrollment),
        "viewer": Visitor(link=ViewLink.objects.create(cluster=clusters["hers"], door="door")),
        "nobody": visitor_with(Client().session, AnonymousUser()),
    }


ROLES = {
    # who → what they are in hers, his, eves, old, and at the machine
    "ada": (Role.OWNER, Role.MEMBER, Role.MEMBER, Role.MEMBER, Role.MEMBER),
    "teacher": (Role.HOST,) * 5,
    "student": (Role.STRANGER, Role.STRANGER, Role.STUDENT, Role.STRANGER, Role.STRANGER),
    "viewer": (Role.VIEWER, Role.STRANGER, Role.STRANGER, Role.STRANGER, Role.STRANGER),
    "nobody": (Role.STRANGER,) * 5,
}


@pytest.mark.parametrize("who", ROLES)
@pytest.mark.parametrize("is_shared", [True, False], ids=["shared", "at home"])
def test_role_follows_from_whose_the_cluster_is(
    people: dict[str, Visitor], settings: Any, who: str, is_shared: bool
) -> None:
    settings.IS_SHARED = is_shared
    assert tuple(people[who].role(name) for name in ("hers", "his", "eves", "old", "")) == ROLES[who]
    may = {name for name in ("hers", "his", "eves", "old") if Permission.LOOK in people[who].rights(name)}
    assert may - {"eves" if who == "student" else "hers" if who == "viewer" else ""} == {
        cluster.name for cluster in people[who].clusters()
    }


def test_whoever_may_not_work_keeps_nothing() -> None:
    assert all(acts >= {Permission.LOOK, Permission.WORK} for acts in MAY.values() if Permission.KEEP in acts)
    assert all(Permission.LOOK in acts for acts in MAY.values() if Permission.WORK in acts)


def test_cluster_outlives_the_login_of_its_owner(people: dict[str, Visitor]) -> None:
    hers = Cluster.objects.get(name="hers")
    assert (people["ada"].whose(hers), people["teacher"].whose(hers)) == ("", "ada")
    User.objects.get(username="ada").delete()
    hers.refresh_from_db()
    assert (hers.owner, people["teacher"].whose(hers)) == (None, "")


def test_name_of_a_student_is_not_written_down(people: dict[str, Visitor]) -> None:
    assert [people[who].name for who in ("ada", "student", "viewer", "nobody")] == ["ada", "student", "", ""]
    assert "Eve" not in people["teacher"].whose(Cluster.objects.get(name="eves"))
