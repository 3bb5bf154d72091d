"""Joining is atomic and repeatable, and a student can always get back to their work."""

import re
import unicodedata
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import pytest
from django.db import connection
from django.test import Client

from core.hosting.bodies import limit_of
from core.journal.events import Continued
from core.models import Assignment, AssignmentWork, Cluster, Enrollment, LabRun
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle import checkpoint
from core.teaching.classes.enrollment import recovery_words, roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.web.common import body_limits
from core.web.common.guards import rate_limits
from core.web.dashboard.socket_guard import admitted

pytestmark = pytest.mark.django_db


@pytest.fixture
def room() -> Assignment:
    return roster.open_class(lab_named("why-three"))


def join(browser, room, name, word=""):
    """The lab page's path, or the text of the refusal."""
    response = browser.post("/join/", {"code": room.code, "name": name, "word": word})
    assert response.status_code in (302, 400)
    return response.headers.get("Location") or response.content.decode()


def tabs(count):
    """Requests of one browser that has loaded the form, and never receives another cookie."""
    first = Client()
    first.get("/join/")
    clients = [Client() for _ in range(count)]
    for client in clients:
        client.cookies["csrftoken"] = first.cookies["csrftoken"].value
    return clients


def old_student(room, name, word="amber oak"):
    return Enrollment.objects.create(course=room.course, name=name, word=word, seen=1)


def test_students_start_from_a_prepared_state_with_their_own_seed_time_and_objects(wall_clock):
    room = roster.open_class(lab_named("basics-services"))
    first = roster.join(room, "Student 1").cluster
    wall_clock.advance(600)
    with patch.object(clusters, "bootstrap_objects", side_effect=AssertionError):
        second = roster.join(room, "Student 2").cluster
    assert second.started - first.started == pytest.approx(600)
    assert set(second.revisions.values_list("time", flat=True)) == {second.started}
    assert {"nodes", "deployments.apps"} <= set(second.objects_now.values_list("resource", flat=True))
    assert not second.objects_now.filter(uid__in=first.objects_now.values("uid")).exists()


def test_join_whose_response_was_lost_can_be_repeated(room):
    first, second = tabs(2)
    page = join(first, room, "Dora")
    assert join(second, room, "Dora") == page
    assert second.get(page).content.decode().count(AssignmentWork.objects.get().word) == 2  # the header and the welcome
    assert "the name Dora is taken" in join(Client(), room, "Dora")
    second.post("/me/", {"deed": "leave"})
    assert "the name Dora is taken" in join(second, room, "Dora")  # the next user of a shared computer


@pytest.mark.django_db(transaction=True)
def test_parallel_joins_make_one_student(room):
    def click(browser):
        try:
            return join(browser, room, "Dora")
        finally:
            connection.close()

    with ThreadPoolExecutor(4) as threads:
        pages = set(threads.map(click, tabs(4)))
    assert pages == {f"/clusters/{AssignmentWork.objects.get().cluster.name}/lab/"}
    assert Cluster.objects.count() == 1


class Killed(BaseException):
    pass


def test_crash_during_a_join_leaves_nothing_that_a_repeat_or_a_cleanup_misses(client, room):
    first, second = tabs(2)
    for _ in range(2):
        with patch.object(LabRun, "save", side_effect=Killed), pytest.raises(Killed):
            join(first, room, "Dora")
        assert (Enrollment.objects.count(), Cluster.objects.count()) == (1, 1)
    client.get("/class/")  # cleans up, as a start does
    assert not Cluster.objects.exists()
    assert second.get(join(second, room, "Dora")).status_code == 200
    assert (AssignmentWork.objects.count(), Cluster.objects.count()) == (1, 1)


def test_half_made_students_and_orphans_of_an_older_version_are_repaired(client, room):
    people = [old_student(room, name) for name in ("Ada", "Bob", "Cleo")]
    name = "class-abcde"
    room.template = clusters.create(name, members=1, workers=0)
    room.template.guest = True
    room.template.save()
    room.save()
    template = checkpoint.take(room.template)
    checkpoint.put(template, f"{name}-{people[0].pk}")
    forks.begin(template, f"{name}-{people[1].pk}", Continued("fork", name, "student"), room.template)
    teachers_fork = forks.fork(room.template, f"{name}-99999", by="grace")
    assert "Cleo" in client.get(f"/class/{room.code}/").content.decode()
    ada, bob = Client(), Client()
    assert ada.get(join(ada, room, "Ada", "amber oak")).status_code == 200
    assert bob.get(join(bob, room, "Bob")).status_code == 200  # he was never shown his word
    client.get("/class/")  # cleans up, as a start does
    assert set(Cluster.objects.filter(student=None)) == {room.template, teachers_fork}
    checkpoint.put(template, f"{name}-{people[2].pk}")
    client.post(f"/class/{room.code}/do/delete")
    assert list(Cluster.objects.all()) == [teachers_fork]


def test_spellings_of_a_name_are_one_student(room):
    page, word = join(Client(), room, "Zoë Müller"), AssignmentWork.objects.get().word
    decomposed = unicodedata.normalize("NFD", "Zoë Müller")
    for name in ("ZOË MÜLLER", decomposed, "Ｚoë\u00a0 Müller", "\ufeffZo\u200bë Müller\u3164"):
        assert "the name Zoë Müller is taken" in join(Client(), room, name)
        assert join(Client(), room, name, word) == page
    for typed in (word.replace(" ", "  "), word.replace(" ", "-"), f' "{word.title()}" ', word.replace(" ", "")):
        assert join(Client(), room, "Zoë Müller", typed) == page
    assert "no student in this class is called Zoe Muller" in join(Client(), room, "Zoe Muller", word)
    for name in ("a\0b", "\x1b[31mEve", "\u200b", "\u3164", "\u202e \u200d", "x" * 41):
        assert 'role="alert"' in join(Client(), room, name)
    assert AssignmentWork.objects.count() == 1


def test_stored_namesakes_and_odd_names_keep_their_own_words(client, room):
    for name, word in (("Özge", "amber oak"), ("özge", "mint plum"), ("E\x1bve", "reed sage")):
        student = old_student(room, name, word)
        assert roster.join(room, name.upper(), word).enrollment == student
    table = client.get(f"/class/{room.code}/results.csv").content
    assert table.startswith(b"\xef\xbb\xbfstudent,")
    assert b"\r\nEve," in table


def test_teacher_resets_a_word_and_sees_it_only_on_request(client, room):
    ada = Client()
    page = join(ada, room, "Ada")
    student = AssignmentWork.objects.get()
    manage, old = f"/class/{room.code}/students/{student.enrollment_id}/", student.word
    assert manage in client.get(f"/class/{room.code}/").content.decode()
    assert ada.post(manage, {"action": "reset"}).status_code == 403
    after_reset = client.post(manage, {"action": "reset"}, follow=True).content.decode()
    new = AssignmentWork.objects.get().word
    projected = (page, manage, f"/class/{room.code}/", f"/class/{room.code}/results.json")
    assert not any(new in text for text in (after_reset, *(client.get(path).content.decode() for path in projected)))
    assert new in client.post(manage, {"action": "show"}).content.decode()
    assert new in ada.get(f"{page}step").content.decode()
    assert "wrong recovery word for Ada" in join(Client(), room, "Ada", old)
    client.post(f"/class/{room.code}/do/close")
    assert join(Client(), room, "Ada", new) == page
    assert "has ended" in join(Client(), room, "Bob")


def test_one_browser_is_in_several_classes(room):
    later, browser = roster.open_class(lab_named("why-three")), Client()
    first = roster.join(room, "Ada")
    session = browser.session
    session["student"] = first.enrollment_id  # all that 6d0b96d3 stored
    session.save()
    pages = [f"/clusters/{first.cluster.name}/lab/", join(browser, later, "Ada L.")]
    assert [browser.get(page).status_code for page in pages] == [200, 200]
    assert '<a href="/me/labs/">Assignments</a>' in browser.get(pages[0]).content.decode()
    buttons = re.findall(r'action="(/me/assignments/\d+/open)"', browser.get("/me/labs/").text)
    assert [browser.post(path).headers["Location"] for path in reversed(buttons)] == pages
    assert browser.get(f"/me/?class={room.code}&as=json").json()["name"] == "Ada"
    cookies = {name: cookie.value for name, cookie in browser.cookies.items()}
    assert admitted({"path": f"/ws/clusters/{first.cluster.name}/", "cookies": cookies}).work == first
    cookie = f"sessionid={cookies['sessionid']}".encode()
    scope = {"method": "POST", "path": f"/clusters/{first.cluster.name}/do/apply", "headers": [(b"cookie", cookie)]}
    assert limit_of(scope).size > body_limits.ANONYMOUS.size
    assert browser.get(f"/clusters/{roster.join(room, 'Bob').cluster.name}/lab/").status_code == 403
    browser.post(f"/me/?class={later.code}", {"deed": "forget"})
    assert browser.get("/").headers["Location"] == pages[0]


def test_recovery_words_stay_distinct_without_their_space():
    words = recovery_words.WORDS
    assert len({first + second for first in words for second in words}) == len(words) ** 2


def test_student_cannot_move_a_frozen_clock(client, room):
    ada = Client()
    page = join(ada, room, "Ada")
    client.post(f"/class/{room.code}/do/freeze")
    assert roster.join(room, "Late").cluster.paused
    cluster = Cluster.objects.get(student__enrollment__name="Ada")
    here = f"/clusters/{cluster.name}"
    for path in (*(f"{here}/do/clock/{action}" for action in ("resume", "step", "speed")), f"{here}/do/reset"):
        assert ada.post(path, {"speed": 60}, headers={"HX-Request": "true"}).status_code == 409
        refused = ada.post("/api" + path.replace("/do", ""), {"speed": 60}, content_type="application/json")
        assert (refused.status_code, "has paused all clusters" in refused.json()["error"]) == (409, True)
    assert ada.post(f"{page}do/over").status_code == 409
    assert Cluster.objects.filter(pk=cluster.pk, paused=True, speed=1, clock_base=cluster.clock_base).exists()
    client.post(f"/class/{room.code}/do/thaw")
    assert ada.post(f"{here}/do/clock/speed", {"speed": 60}).status_code == 204


def test_anonymous_checks_are_paced_by_number_and_size(settings, monkeypatch):
    settings.IS_SHARED, clock = True, [0.0]
    monkeypatch.setattr(rate_limits, "allowances", rate_limits.Allowances(lambda: clock[0]))

    def accepted(address, text):
        for count in range(200):
            response = Client(REMOTE_ADDR=address).post("/editor/check", {"text": text})
            if response.status_code == 429:
                assert int(response.headers["Retry-After"]) >= 1
                return count
        return None

    assert 90 < accepted("192.0.2.1", "") <= 101
    assert 20 < accepted("192.0.2.2", "#" * 15_000) < 30
    assert Client(REMOTE_ADDR="192.0.2.1").get("/editor/schema/").status_code == 429
    clock[0] += 1
    assert Client(REMOTE_ADDR="192.0.2.1").get("/editor/schema/").status_code == 200
