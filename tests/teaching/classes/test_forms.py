"""Invalid data that is posted to the classroom's pages changes nothing, and the page says what is wrong."""

import pytest
from django.test import Client

from core.models import AssignmentWork, Course
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named

pytestmark = pytest.mark.django_db


@pytest.fixture
def classroom():
    return roster.open_class(lab_named("why-three"))


def test_invalid_action_is_reported_and_not_counted(client, classroom):
    for action, field, value, message in (
        ("freeze", "seen", "soon", "must be non-negative integers"),
        ("mirror", "student", "9" * 5000, "must be non-negative integers"),
        ("remove", "student", "-1", "must be non-negative integers"),
        ("tell", "shown", "everything", "`shown` must be"),
        ("tell", "step", "a\0b", "cannot contain a null character"),
        ("fault", "target", "x" * 5000, "cannot be longer than 1000 characters"),
    ):
        response = client.post(f"/class/{classroom.code}/do/{action}", {field: value}, follow=True)
        assert response.redirect_chain == [(f"/class/{classroom.code}/", 302)]
        assert message in response.text
    classroom.refresh_from_db()
    assert (classroom.course.acts, classroom.frozen, classroom.told) == (0, False, {})


def test_invalid_join_is_reported(client, classroom):
    for field in ("code", "name", "word"):
        response = client.post("/join/", {"code": classroom.code, "name": "Ada", field: "a\0b"})
        assert response.status_code == 400
        assert "cannot contain a null character" in response.text
    assert not AssignmentWork.objects.exists()


def test_join_takes_the_code_from_the_address_and_ignores_unknown_buttons(client, classroom):
    ada = Client()
    assert ada.post(f"/join/{classroom.code}", {"name": "Ada"}).status_code == 302
    before = AssignmentWork.objects.values("enrollment", "enrollment__word", "shown").get()
    assert ada.post("/me/word", {"answer": "loudly"}).status_code == 200
    assert ada.post("/me/", {"deed": "vanish"}).status_code == 200
    response = client.post(f"/class/{classroom.code}/students/{before['enrollment']}/", {"action": "guess"})
    assert response.status_code == 200
    assert before["enrollment__word"] not in response.text
    assert AssignmentWork.objects.values("enrollment", "enrollment__word", "shown").get() == before


@pytest.mark.parametrize(
    ("data", "status"),
    [({}, 400), ({"name": "A", "time_zone": "../x"}, 400), ({"lab": "nothing"}, 404), ({"lab": "why-three\0"}, 404)],
)
def test_class_needs_a_name_or_an_existing_lab(client, data, status):
    assert client.post("/class/", data).status_code == status
    assert not Course.objects.exists()
