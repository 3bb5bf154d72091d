"""Shared computers, wrong words, late students and requests for deletion."""

import pytest
from django.test import Client

from core.models import Enrollment
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster, roster_import

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def ada():
    return roster_import.add(courses.create("Cloud"), "Ada", "007")


def joins(browser, course, name, word=""):
    return browser.post("/join/", {"code": course.code, "name": name, "word": word}).status_code == 302


def test_a_replaced_student_needs_the_word(client, ada):
    assert joins(client, ada.course, "007", ada.word)
    assert joins(client, ada.course, "Bob")
    assert joins(client, ada.course, "Cy")
    assert not joins(client, ada.course, "007")
    assert not joins(client, ada.course, "Bob")


def test_one_browser_locks_out_only_itself(client, ada):
    assert not any(joins(client, ada.course, "007", "wrong") for _ in range(61))
    assert not joins(client, ada.course, "007", ada.word)
    assert joins(Client(), ada.course, "007", ada.word)
    assert joins(Client(), ada.course, "Bob")
    assert "too many wrong words" in Client().get(f"/class/{ada.course.code}/load").text


def test_an_access_word_works_at_a_blocked_address(ada):
    assert not any(joins(Client(), ada.course, "007", "wrong") for _ in range(61))
    assert not joins(Client(), ada.course, "Bob")
    assert joins(Client(), ada.course, "007", ada.word)


def test_a_student_on_the_roster_requests_deletion(client, ada):
    joins(client, ada.course, "007", ada.word)
    assert "You have asked" in client.post("/me/", {"deed": "forget"}, follow=True).text
    assert "requested the deletion" in Client().get(f"/class/{ada.course.code}/load").text
    client.post("/me/", {"deed": "withdraw"})
    assert Enrollment.objects.get().deletion_requested is None


def test_a_late_student_is_added_once_and_replaces_nobody(client, ada):
    for student_id in ("008", "008", "007"):
        page = client.post(
            f"/class/{ada.course.code}/students/add", {"name": "Bob", "student_id": student_id}, follow=True
        )
    assert "Ada already has the student ID" in page.text
    assert sorted(Enrollment.objects.values_list("name", "student_id")) == [("Ada", "007"), ("Bob", "008")]


def guess(person, browsers):
    for number in range(browsers):
        with pytest.raises(roster.NotJoined):
            roster.admit(person.course, person.name, "wrong", browser=str(number))


def test_many_browsers_cannot_block_an_access_word(ada):
    guess(ada, 101)
    assert joins(Client(), ada.course, "007", ada.word)


@pytest.mark.parametrize("word", ["amber oak", "amber oak tiger tulip"])
def test_a_short_word_keeps_its_limit_until_a_reset(word):
    bob = courses.create("Cloud").enrollments.create(name="Bob", word=word, joined=0)
    guess(bob, 101)
    assert not joins(Client(), bob.course, "Bob", word)
    Client().post(f"/class/{bob.course.code}/students/{bob.pk}/", {"action": "reset"})
    bob.refresh_from_db()
    guess(bob, 101)
    assert joins(Client(), bob.course, "Bob", bob.word)
