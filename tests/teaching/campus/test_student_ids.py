"""A claim that people can edit never opens existing work."""

from hashlib import sha256

import pytest
import yaml
from django.core.management import call_command
from django.test import Client

from core.models import AssignmentWork, Enrollment
from core.teaching.campus.lti import CLAIM
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import roster, roster_import
from core.teaching.classes.enrollment.roster_file import Entry
from core.teaching.classes.student_work import runs
from core.web.common.access import student_sessions
from tests.support.teaching.campus.launches import ENTER, LAUNCH, begin, launch
from tests.support.teaching.campus.modes import Canvas, Moodle
from tests.support.teaching.classroom.sockets import open_sockets

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def mode():
    return Moodle


@pytest.fixture
def entry(platform, exam):
    """A roster entry whose ID both users have in their profiles."""
    call_command(*platform.registration, "--student-id-claim=lis.person_sourcedid")
    platform.student_ids = {"u1": "S007", "u2": "S007"}
    return roster_import.add(exam.course, "Listed", "S007")


def opened(browser):
    return student_sessions.enrollments_of(browser.session)


def enter_word(browser, entry, url=ENTER):
    return browser.post(url, {"code": entry.course.code, "name": entry.name, "word": entry.word}, follow=True)


@pytest.mark.parametrize("work", ["joined", "graded", "disconnected"])
def test_an_entry_with_work_needs_its_word(platform, exam, entry, work):
    if work == "joined":
        enter_word(Client(), entry, "/join/")
    elif work == "graded":
        AssignmentWork.objects.filter(pk=runs.work_in(exam, entry).pk).update(override=3)
    else:
        launch(platform, exam, "u2")
        Client().post(f"/class/{exam.code}/campus/", {"disconnect": entry.identities.get().pk})
        entry.refresh_from_db()
    other = launch(platform, exam, "u2")
    assert not opened(other)
    other.post(ENTER, {"new": ""})
    assert [each.student_id for each in opened(other)] == [""]
    owner = launch(platform, exam)
    enter_word(owner, entry)
    enter_word(Client(), entry, "/join/")
    assert opened(owner) == opened(launch(platform, exam)) == [entry]


@pytest.mark.parametrize("url", [ENTER, "/join/"])
def test_the_word_disconnects_an_account_that_had_only_the_id(platform, exam, entry, url):
    runs.work_in(exam, entry)  # such as for extra time
    other = launch(platform, exam, "u2")
    other.post("/join/", {"code": exam.code, "name": "S007", "word": "a guess"})
    assert opened(other) == [entry]
    assert entry.word not in other.get("/me/").text + other.get("/me/labs/").text
    owner, form = begin(platform, exam)
    owner.post(LAUNCH, form, follow=True)
    response = enter_word(owner, entry, url)
    assert (opened(owner), opened(other)) == ([entry], [])
    assert ("Moodle does not get your scores" in response.text) == (url != ENTER)
    again, form = begin(platform, exam, "u2")
    again.post(LAUNCH, form, follow=True)
    assert not opened(again)


def test_a_name_that_a_later_roster_matches_does_not_keep_the_entry(platform, exam):
    other = launch(platform, exam, name="Listed")
    assert Enrollment.objects.get().word not in other.get("/me/").text
    enter_word(Client(), Enrollment.objects.get(), "/join/")
    assert opened(other)
    roster_import.apply(exam.course, [Entry(1, "S007", "Listed")])
    enter_word(Client(), Enrollment.objects.get(), "/join/")
    assert not opened(other)
    assert not opened(launch(platform, exam, name="Listed"))


def test_a_locked_id_opens_existing_work(platform, exam, entry):
    call_command(*platform.registration, "--student-id-is=locked")
    enter_word(Client(), entry, "/join/")
    assert opened(launch(platform, exam)) == [entry]


@pytest.mark.parametrize("mode", [Canvas])
@pytest.mark.parametrize("claim", ["lis.person_sourcedid", "custom.id"])
def test_a_variable_that_the_platform_did_not_fill_is_absent(platform, exam, claim):
    call_command(*platform.registration, f"--student-id-claim={claim}")
    custom = {"id": "$Canvas.user.sisSourceId", "assignment": "$Unknown"} if claim == "custom.id" else {}
    for user in ("u1", "u2"):
        assert opened(launch(platform, exam, user, {f"{CLAIM}custom": custom}))[0].student_id == ""


def test_the_word_connects_the_subject_of_a_new_client(platform, exam, capsys):
    (entry,), (unchanged,) = opened(launch(platform, exam)), opened(launch(platform, exam, "u2"))
    call_command(*platform.registration, "--client-id=new")
    platform.lti.client_id = "new"
    assert opened(launch(platform, exam, "u2")) == [unchanged]
    browser = launch(platform, exam, "u1-of-new")
    assert not opened(browser)
    assert "another campus account" in enter_word(browser, unchanged).text
    enter_word(browser, entry)
    assert opened(browser) == [entry]
    assert "earlier client ID" in capsys.readouterr().err


@pytest.mark.parametrize("how", ["word", "disconnect", "reset"])
def test_an_account_that_is_signed_out_loses_its_sockets_and_kubeconfigs(platform, exam, entry, how, settings):
    other = launch(platform, exam, "u2")
    assignment = assignments.add(exam.course, "cluster", "managed", assignments.Schedule())
    cluster = runs.open_run(assignment, entry).cluster
    settings.IS_SHARED = True
    kubeconfig = yaml.safe_load(other.get(f"/clusters/{cluster.name}/kubeconfig").text)
    token = cluster.tokens.filter(digest=sha256(kubeconfig["users"][0]["user"]["token"].encode()).hexdigest())
    assert (bool(open_sockets(other)), token.exists()) == (True, True)
    settings.IS_SHARED = False
    if how == "word":
        enter_word(Client(), entry, "/join/")
    elif how == "disconnect":
        Client().post(f"/class/{exam.code}/campus/", {"disconnect": entry.identities.get().pk})
    else:
        roster.reset_word(entry)
    settings.IS_SHARED = True
    assert (open_sockets(other), token.exists()) == ([], False)
