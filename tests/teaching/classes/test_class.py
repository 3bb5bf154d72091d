"""A class from the first code on the projector to the last answer in a spreadsheet."""

import csv
import io

import pytest
from django.test import Client

from core.kubernetes.apiserver.http.rates import Rates
from core.models import Assignment, AssignmentWork, Cluster, Component, Course, Enrollment
from core.models.limits import GUEST
from core.teaching.classes.enrollment import roster
from core.web.common.guards import rate_limits

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def code(client: Client) -> str:
    """Of a class that was just opened, on the lab about quorums."""
    client.post("/class/", {"lab": "why-three"})
    return Assignment.objects.get().code


def joined(code: str, name: str, word: str = "") -> tuple[Client, str]:
    """A student's browser, and the desk it was led to."""
    browser = Client()
    answer = browser.post("/join/", {"code": code, "name": name, "word": word})
    assert answer.status_code == 302, answer.content.decode()
    return browser, answer.headers["Location"]


def test_each_student_gets_a_cluster_of_their_own(code: str) -> None:
    (ada, hers), (_, his) = joined(code, "Ada"), joined(code.lower(), "Bob")
    assert hers != his
    assert "How etcd replicates data" in ada.get(hers).content.decode()
    assert Cluster.objects.count() == 2
    assert len(set(Cluster.objects.values_list("seed", flat=True))) == 2


def test_name_that_is_taken_wants_its_word(code: str) -> None:
    _, hers = joined(code, "Ada")
    refused = Client().post("/join/", {"code": code, "name": "ada"})
    assert (refused.status_code, b"the name Ada is taken" in refused.content) == (400, True)
    assert joined(code, "ada", AssignmentWork.objects.get().word.upper())[1] == hers


def test_home_page_does_not_list_every_students_cluster(client: Client, code: str) -> None:
    joined(code, "Ada")
    joined(code, "Bob")
    page = client.get("/").content.decode()
    assert "2 more clusters belong to" in page
    assert Cluster.objects.get(student__enrollment__name="Ada").name not in page


DOORS = (
    "/clusters/{other}/",
    "/clusters/{other}/lab/",
    "/clusters/{other}/snapshot.json",
    "/clusters/{other}/text/",
    "/clusters/{other}/kubeconfig",
    "/clusters/{other}/inspect/everything/",
    "/api/clusters/{other}",
    "/api/clusters",
    "/class/{code}/",
    "/class/{code}/results.csv",
    "/class/{code}/gradebook.csv",
    "/class/{code}/access-words/",
    "/labs/",
    "/admin/",
)


@pytest.mark.parametrize("door", DOORS)
def test_student_opens_nobody_elses_door(code: str, door: str) -> None:
    ada, _ = joined(code, "Ada")
    joined(code, "Bob")
    other = AssignmentWork.objects.get(enrollment__name="Bob").cluster
    assert other is not None
    assert ada.get(door.format(other=other.name, code=code)).status_code == 403


def test_student_neither_multiplies_nor_loses_the_cluster(code: str) -> None:
    ada, _ = joined(code, "Ada")
    own = Cluster.objects.get(student__enrollment__name="Ada").name
    for path in (f"/clusters/{own}/do/fork", f"/clusters/{own}/delete", f"/api/clusters/{own}/fork"):
        assert ada.post(path).status_code == 403
    assert ada.delete(f"/api/clusters/{own}").status_code == 403
    assert Cluster.objects.filter(name=own).exists()


def test_teacher_sees_how_far_everybody_is_and_what_they_guess(client: Client, code: str) -> None:
    for name, guess in (("Ada", "waits"), ("Bob", "lost"), ("Cleo", "lost")):
        browser, desk = joined(code, name)
        browser.post(f"{desk}do/on")
        browser.post(f"{desk}do/answer", {"answer": guess})
    page = client.get(f"/class/{code}/").content.decode()
    assert page.count("2 · What if the leader fails?") == 3
    assert "3 of 3 answered" in page
    assert "<meter" not in page  # nobody is to know what the others think, before having thought
    client.post(f"/class/{code}/do/tell", {"step": "One dies", "shown": "guesses"})
    assert '<meter min="0" max="3" value="2"' in client.get(f"/class/{code}/").content.decode()
    rows = list(csv.DictReader(io.StringIO(client.get(f"/class/{code}/results.csv").content.decode("utf-8-sig"))))
    assert [(row["student"], row["answer"][:11]) for row in rows if row["step"] == "What if the leader fails?"] == [
        ("Ada", "It waits un"),
        ("Bob", "It succeeds"),
        ("Cleo", "It succeeds"),
    ]


def test_what_the_teacher_does_happens_to_everybody(client: Client, code: str) -> None:
    joined(code, "Ada")
    client.post(f"/class/{code}/do/fault", {"verb": "kill", "target": "scheduler"})
    client.post(f"/class/{code}/do/freeze")
    cluster = Cluster.objects.get(student__enrollment__name="Ada")
    assert cluster.paused
    assert Component.objects.get(cluster=cluster, target="scheduler").state == "stopped"
    client.post(f"/class/{code}/do/thaw")
    cluster.refresh_from_db()
    assert not cluster.paused


def test_student_sees_and_deletes_all_that_is_kept(code: str) -> None:
    ada, _ = joined(code, "Ada")
    assert AssignmentWork.objects.get().word in ada.get("/me/").content.decode()
    ada.post("/me/", {"deed": "forget"})
    assert not AssignmentWork.objects.exists()
    assert not Enrollment.objects.exists()
    assert not Cluster.objects.exists()


def test_code_cannot_be_found_by_trying(code: str) -> None:
    browser = Client(REMOTE_ADDR="10.0.0.9")
    answers = [browser.post("/join/", {"code": "XXXXX", "name": "Eve"}).content.decode() for _ in range(61)]
    assert "there is no class XXXXX" in answers[0]
    assert "too many attempts" in answers[-1]


def test_name_that_a_spreadsheet_would_run_is_only_a_name(client: Client, code: str) -> None:
    joined(code, "=1+1")
    assert ",=1+1" not in client.get(f"/class/{code}/results.csv").content.decode()
    assert "'=1+1" in client.get(f"/class/{code}/results.csv").content.decode()


def test_nobody_joins_when_the_class_is_over(client: Client, code: str) -> None:
    client.post(f"/class/{code}/do/close")
    with pytest.raises(roster.NotJoined, match="has ended"):
        roster.admit(Course.objects.get(), "Ada")


def test_of_who_changes_their_mind_the_first_guess_is_kept(client: Client, code: str) -> None:
    browser, desk = joined(code, "Ada")
    browser.post(f"{desk}do/on")
    for guess in ("lost", "waits"):
        browser.post(f"{desk}do/answer", {"answer": guess})
    (poll,) = client.get(f"/class/{code}/results.json").json()["polls"]
    counts = {bar["words"].split()[1]: (bar["first"], bar["count"]) for bar in poll["bars"]}
    assert counts == {"waits": (0, 1), "succeeds,": (1, 0), "fails,": (0, 0)}


def test_second_teacher_does_not_undo_the_first_unawares(client: Client, code: str) -> None:
    joined(code, "Ada")
    seen = Course.objects.get().acts
    other = Client()
    client.post(f"/class/{code}/do/freeze", {"seen": seen})
    page = other.post(f"/class/{code}/do/thaw", {"seen": seen}, follow=True).content.decode()
    assert "not applied, because the class has changed: an instructor paused all clusters" in page
    assert Cluster.objects.get(student__enrollment__name="Ada").paused
    other.post(f"/class/{code}/do/thaw", {"seen": seen + 1})
    assert not Cluster.objects.get(student__enrollment__name="Ada").paused


def test_projector_names_only_who_agreed(client: Client, code: str) -> None:
    ada, _ = joined(code, "Ada")
    joined(code, "Bob")
    client.post(f"/class/{code}/do/mirror", {"student": AssignmentWork.objects.get(enrollment__name="Ada").pk})
    projector = f"/class/{code}/projector/"
    page = client.get(projector).content.decode()
    assert "<h1>A student’s cluster</h1>" in page
    assert "Ada" not in page
    assert "on the projector, without your name" in ada.get("/me/word").content.decode()
    ada.post("/me/word", {"answer": "named"})
    assert "<h1>Ada</h1>" in client.get(projector).content.decode()
    ada.post("/me/word", {"answer": "not"})
    assert "iframe" not in client.get(projector).content.decode()


def test_ended_class_is_deleted_with_all_that_is_kept(client: Client, code: str) -> None:
    joined(code, "Ada")
    client.post(f"/class/{code}/do/close")
    assert "has ended" in client.get(f"/class/{code}/").content.decode()
    assert Cluster.objects.get(student__enrollment__name="Ada").paused
    assert client.post(f"/class/{code}/do/delete").headers["Location"] == "/class/"
    assert not any(model.objects.exists() for model in (Course, Assignment, Enrollment, AssignmentWork, Cluster))


def test_word_of_somebody_else_cannot_be_found_by_trying(code: str) -> None:
    joined(code, "Ada")
    answers = [
        Client(REMOTE_ADDR=f"10.0.1.{number}").post("/join/", {"code": code, "name": "Ada", "word": "a b"})
        for number in range(11)
    ]
    assert "wrong recovery word for Ada" in answers[9].content.decode()
    assert "too many wrong recovery words for Ada" in answers[10].content.decode()


def test_page_of_a_student_who_floods_it_is_told_to_wait(code: str, monkeypatch: pytest.MonkeyPatch) -> None:
    ada, _ = joined(code, "Ada")
    monkeypatch.setattr(rate_limits, "rates", Rates(lambda: 0.0))
    answers = [ada.get("/me/word") for _ in range(GUEST.burst + 1)]
    assert answers[0].status_code == 200
    assert (answers[-1].status_code, answers[-1].headers["Retry-After"]) == (429, "1")
