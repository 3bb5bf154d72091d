"""A class with a roster and several assignments, through its pages."""

import csv
import io
import re
import time

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from core.models import Assignment, AssignmentWork, Cluster, Course, Enrollment
from core.simulator.engine.creation import clusters
from core.teaching.classes import dates
from core.teaching.runs.activities import assign_cluster
from core.web.common.access.student_sessions import record_seen

pytestmark = pytest.mark.django_db

ROSTER = "Matrikelnummer;Name\n007;Kim Lee\n008;Kim Lee\n009;=Özge\n".encode()
ZONE, DAY = "Europe/Berlin", 86_400


def in_days(days):
    return dates.as_field(time.time() + days * DAY, ZONE)


def preview(client, base, data):
    return client.post(f"{base}roster/", {"file": SimpleUploadedFile("roster.csv", data)})


def confirm(client, base, page):
    """Submit the hidden fields of the preview's last form."""
    fields = dict(re.findall(r'type="hidden"\s+name="(\w+)"\s+value="([^"]*)"', page.text))
    return client.post(f"{base}roster/", fields | {"action": "import"}, follow=True).text


@pytest.fixture
def base(client):
    """The address of a class with three students on its roster."""
    form = {"name": "Cloud 101", "time_zone": ZONE, "request_key": "k"}
    assert client.post("/class/", form).url == client.post("/class/", form).url
    path = f"/class/{Course.objects.get().code}/"
    page = preview(client, path, ROSTER)
    assert not Enrollment.objects.exists()
    assert "3 new, 0 changed, 0 unchanged" in confirm(client, path, page)
    return path


def assign(client, base, title, **fields):
    for _ in range(2):
        assert client.post(f"{base}assignments/", {"activity": "lab/why-three", "title": title, **fields}).url
    return Assignment.objects.get(title=title)


def join(name, word):
    browser = Client()
    return browser, browser.post("/join/", {"code": Course.objects.get().code, "name": name, "word": word})


def signed_in(student_id):
    browser, response = join(student_id, Enrollment.objects.get(student_id=student_id).word)
    assert response.status_code == 302
    return browser


def exported(client, base):
    text = client.get(f"{base}gradebook.csv?format=plain").text
    return {row["Student ID"]: row for row in csv.DictReader(io.StringIO(text))}


def test_the_preview_offers_the_encodings_and_the_import_uses_the_selected_one(client, base):
    page = preview(client, base, "id;name\n010;Jürgen\n".encode("mac_roman"))
    assert (page.status_code, 'value="mac_roman"' in page.text, "Import roster" in page.text) == (400, True, False)
    page = client.post(f"{base}roster/", {"content": page.context["content"], "encoding": "mac_roman"})
    assert "1 new" in confirm(client, base, page)
    assert Enrollment.objects.get(student_id="010").name == "Jürgen"


def test_import_can_be_repeated_and_corrected(client, base):
    words = list(Enrollment.objects.values_list("word", flat=True))
    assert "0 new, 0 changed, 3 unchanged" in confirm(client, base, preview(client, base, ROSTER))
    assert "0 new, 1 changed, 0 unchanged" in confirm(client, base, preview(client, base, b"id,name\n008,Kim Park\n"))
    assert list(Enrollment.objects.values_list("word", flat=True)) == words
    assert all(word in client.get(f"{base}access-words/").text for word in words)
    assert not any(word in client.get(base + page).text for word in words for page in ("", "students/", "gradebook/"))
    broken = preview(client, base, b"id,name\n1,Ada\n1,Bob\n")
    assert (broken.status_code, "Import roster" in broken.text) == (400, False)
    assert re.search("[Rr]ows? [23]", broken.text)
    confirm(client, base, broken)
    assert Enrollment.objects.count() == 3


def test_roster_entry_needs_its_own_word(client, base):
    first, second = Enrollment.objects.filter(name="Kim Lee")
    for name, word in (("Kim Lee", ""), ("007", ""), ("007", second.word), ("Mallory", ""), ("Mallory", first.word)):
        response = join(name, word)[1]
        assert (response.status_code, "access word" in response.text) == (400, True)
    browser, response = join("kim lee", second.word)
    assert (response.url, browser.get("/me/?as=json").json()["student_id"]) == ("/me/labs/", "008")
    assert browser.get(f"{base}gradebook/").status_code == 403  # although she has no cluster yet
    client.post(f"{base}students/{second.pk}/", {"action": "reset"})
    assert browser.get("/me/labs/").url == "/join/"
    assert browser.post("/join/", {"code": second.course.code, "name": "008"}).status_code == 400
    client.post(f"{base}settings/", {"name": "Cloud 101", "time_zone": ZONE})
    assert [join(name, "")[1].status_code for name in ("Guest", "Kim Lee", "009")] == [302, 400, 400]


def test_work_is_graded_kept_and_exported(client, base):
    past, future = assign(client, base, "Past", due=in_days(-1)), assign(client, base, "Future", opens=in_days(1))
    kim, other = signed_in("007"), signed_in("008")
    assert not Cluster.objects.exists()
    assert "this assignment opens on" in kim.post(f"/me/assignments/{future.pk}/open", follow=True).text
    assert kim.post(f"/me/assignments/{past.pk}/hand-in").status_code == 404
    page = kim.post(f"/me/assignments/{past.pk}/open").url
    assert signed_in("007").post(f"/me/assignments/{past.pk}/open").url == page
    assert (other.get(page).status_code, Client().post(f"/me/assignments/{past.pk}/open").status_code) == (403, 404)

    kim.post(f"{page}do/on")
    kim.post(f"{page}do/answer", {"answer": "waits"})
    assert exported(client, base)["007"]["Past: points"] == "1"
    for _ in range(2):
        kim.post(f"/me/assignments/{past.pk}/hand-in")
    kim.post(f"{page}do/over")
    kim.post(f"/me/assignments/{past.pk}/hand-in")
    student = AssignmentWork.objects.get(classroom=past)
    assert len(student.submissions) == 1
    assert client.get(f"{base}runs/{student.pk}/").url == page
    clusters.delete(student.cluster)
    assert "The grade is kept" in client.get(f"{base}runs/{student.pk}/", follow=True).text
    row = exported(client, base)["007"]
    assert (row["Past: points"], row["Past: points by the due date"], row["Past: status"]) == (
        "1",
        "0",
        "handed in late",
    )
    assert int(row["Past: minutes late"]) in range(1440 - 60, 1440 + 62)  # the clocks may have changed since yesterday
    assert "h late" in client.get(f"{base}gradebook/").text
    assert "0 / 3" not in re.search(r"Past.*?</tr>", client.get(f"{base}assignments/").text, re.DOTALL)[0]

    manage = f"{base}students/{student.enrollment_id}/"
    extension = {"action": "extend", "assignment": past.pk}
    assert "must end after" in client.post(manage, extension | {"due": in_days(-2)}, follow=True).text
    client.post(manage, extension | {"due": in_days(1)})
    assert [row["Past: status"] for row in exported(client, base).values()] == ["overdue", "in progress", "overdue"]
    assert "(extended)" in kim.get("/me/labs/").text

    german = client.get(f"{base}gradebook.csv?lang=de").content
    assert german.startswith(b"\xef\xbb\xbf")
    assert b'\r\n"=""007""";Kim Lee;1;' in german
    assert "'=Özge".encode() in german
    data = kim.get("/me/?as=json").json()["assignments"][0]
    assert (data["submissions"], data["reopened_submissions"]) == ([], student.submissions)
    kim.post("/me/", {"deed": "forget"})
    assert "007" in exported(client, base)
    client.post(f"{base}do/remove", {"student": student.enrollment_id})
    assert (set(exported(client, base)), AssignmentWork.objects.count()) == ({"008", "009"}, 0)


def test_console_acts_on_the_selected_assignment_and_a_run_can_have_several_clusters(client, base):
    first, second = assign(client, base, "First"), assign(client, base, "Second")
    kim, other = signed_in("007"), signed_in("008")
    pages = [kim.post(f"/me/assignments/{each.pk}/open").url for each in (first, second)]
    student, extra = second.students.get(), clusters.create("extra", members=1, workers=0)
    assign_cluster(student, extra)
    paths = (*pages, "/clusters/extra/kubeconfig")
    assert [(kim.get(path).status_code, other.get(path).status_code) for path in paths] == [(200, 403)] * 3

    client.post(f"{base}do/select", {"assignment": second.pk, "seen": 0})
    stale, current = (client.get(f"{base}?shown={each.pk}", headers={"HX-Request": "true"}) for each in (first, second))
    assert ("HX-Refresh" in stale.headers, "HX-Refresh" in current.headers) == (True, False)
    assert "not applied" in client.post(f"{base}do/freeze", {"seen": 0}, follow=True).text
    client.post(f"{base}do/freeze", {"seen": 1})
    assert set(Cluster.objects.filter(paused=True, guest=True)) == set(student.clusters()) != {extra}
    assert [kim.post(f"{page}do/over").status_code for page in pages] == [302, 409]

    client.post(f"{base}assignments/{second.pk}/", {"action": "delete"})
    assert (Course.objects.get().current, Cluster.objects.get().student.classroom) == (first, first)

    now, student = time.time(), first.students.get()
    for seen, touched, expected in ((30, 5, 30), (30, 600, 30), (600, 5, 30), (40, 5, 70)):
        AssignmentWork.objects.update(seen=now - seen)
        student.refresh_from_db()
        student.cluster.touched = now - touched
        record_seen(student.enrollment, student)
        assert AssignmentWork.objects.get().active_seconds == pytest.approx(expected, abs=9)
